// Requests and responses have `Headers`.
@_exported public import HTTPSyntax
// The server works with the engine's `Delivery` and its faults.
@_exported public import MockEngine
