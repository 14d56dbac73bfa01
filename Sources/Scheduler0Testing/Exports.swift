// A test needs the SDK and its value types, so one import brings them all.
@_exported public import CivilTime
@_exported public import Scheduler0API
@_exported public import Scheduler0Client
@_exported public import WireJSON
