public import OpenAPIContract
import WireJSON

/// The OpenAPI document the binary carries, read once.
public struct APIDocument: Sendable {
    /// The text, byte for byte as in `openapi.json`.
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
