public import OpenAPIContract
import WireJSON

/// Scheduler0's OpenAPI document, which is compiled into the binary and parsed once.
public struct APIDocument: Sendable {
    /// The exact contents of `openapi.json`.
    public var bytes: [UInt8] { Embedded.openapi }
    public let contract: OpenAPIDocument
    /// Its operations with their handlers, bound once for all worlds.
    let routes: Routes

    /// The document compiled into this binary.
    public static let builtIn = Result { try APIDocument() }

    private init() throws {
        contract = try OpenAPIDocument(proven: try JSON.parse(Embedded.openapi))
        routes = try Routes(contract, handlers: Handlers.all)
    }
}
