// These types are part of this module's API. The rest of MockCore is not, so users should not have to import it.
@_exported public import struct MockCore.ControlError
@_exported public import struct MockCore.WorldOptions
