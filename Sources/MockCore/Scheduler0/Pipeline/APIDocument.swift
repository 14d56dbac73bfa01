package import OpenAPIContract
import WireJSON

/// Scheduler0's OpenAPI document, which is compiled into the binary and parsed once.
package struct APIDocument: Sendable {
    /// The exact contents of `openapi.json`.
    package var bytes: [UInt8] { Embedded.openapi }
    package let contract: OpenAPIDocument
    /// The document's operations with their handlers. They are bound once, and all worlds share them.
    let routes: Routes

    /// The document compiled into this binary.
    package static let builtIn = Result { try APIDocument() }

    private init() throws {
        contract = try OpenAPIDocument(proven: try JSON.parse(Embedded.openapi))
        routes = try Routes(contract, handlers: Handlers.all)
    }
}

extension APIDocument {
    /// `contract` has no examples. Few servers need them, so the text is parsed again at the first use.
    private static let source = (try? JSON.parse(Embedded.openapi)) ?? .null

    /// Returns an example of a response's body, or nil if there is none. The examples for the profile `server` apply
    /// when the quirk `error-objects` is on. An example with an object in `data` is preferred, because the usual error
    /// response has a string in that field.
    static func example(of operation: OpenAPIContract.Operation, status: Int, in api: Scheduler0) -> JSON? {
        func resolved(_ node: JSON?) -> JSON? {
            guard let reference = node?["$ref"]?.stringValue else { return node }
            return JSONPointer.value(at: String(reference.dropFirst()), in: source)
        }
        guard operation.extensions["x-required-scope"] != .none else { return .none }
        let responses = source["paths"]?[operation.pathTemplate]?[operation.method.lowercased()]?["responses"]
        guard let response = resolved(responses?[String(status)]), response["x-only-validated"] != true else {
            return .none
        }
        let content = response["content"]?["application/json"]
        var candidates = (content?["examples"]?.objectValue ?? [:]).compactMap { resolved($0.value) }
        let ofServer = candidates.filter { $0["summary"] == "profile server" }
        let others = candidates.filter { $0["summary"] != "profile server" }
        // A status that only the real server returns has no other example.
        candidates = api.quirks.contains(.errorObjects) || others.isEmpty ? ofServer + others : others
        let examples = candidates.compactMap { $0["value"] }
        return content?["example"] ?? examples.first { $0["data"]?.objectValue != nil } ?? examples.first
    }
}
