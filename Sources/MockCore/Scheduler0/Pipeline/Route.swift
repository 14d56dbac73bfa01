import OpenAPIContract
import Scheduler0API
import WireJSON

/// Handles one operation. Throwing a `Problem` rolls its writes back; returning a response of any status commits them.
typealias Handler = @Sendable (Request) throws -> any HandlerReturn

/// An operation of the OpenAPI document with its handler and access rules.
struct Route {
    let operation: Operation
    /// The operation's `x-required-scope`, or nil if it needs none.
    let scope: Scope?
    /// Whether the operation needs no authentication.
    let isOpen: Bool
    /// Whether `x-account-header` is `required`.
    let needsAccount: Bool
    /// Whether `x-account-read-by-handler` is set, which means that the real server's middleware does not require the
    /// account header for this operation.
    let handlerReadsAccount: Bool
    let writes: Bool
    /// Whether `x-bypasses-leader-check` is set, which means that a node handles the request even if it is not the
    /// leader.
    let bypassesLeaderCheck: Bool
    var handler: Handler
}

/// All routes of the document, by operationId.
struct Routes {
    let byID: [String: Route]

    /// Binds each operation to its handler. An operation with `x-alias-of` may use the handler of the operation it
    /// names.
    init(_ document: OpenAPIDocument, handlers: [String: Handler]) throws {
        var byID: [String: Route] = [:]
        for operation in document.operations {
            let name = operation.extensions["x-alias-of"]?.stringValue ?? operation.id
            guard let handler = handlers[operation.id] ?? handlers[name] else {
                throw WorldError.noHandler(operation: operation.id)
            }
            let scopeWord = operation.extensions["x-required-scope"]?.stringValue ?? "none"
            byID[operation.id] = Route(
                operation: operation, scope: Scope(rawValue: scopeWord), isOpen: scopeWord == "none",
                needsAccount: operation.extensions["x-account-header"]?.stringValue == "required",
                handlerReadsAccount: operation.extensions["x-account-read-by-handler"]?.boolValue ?? false,
                writes: operation.method != "GET",
                bypassesLeaderCheck: operation.extensions["x-bypasses-leader-check"]?.boolValue ?? false,
                handler: handler)
        }
        self.byID = byID
    }
}
