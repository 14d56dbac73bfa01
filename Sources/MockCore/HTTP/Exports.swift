// Requests and responses have `Headers`.
@_exported public import HTTPSyntax
// `Delivery`, `WebhookFault` and `FaultCondition` are part of this module's public interface.
@_exported public import MockEngine
