public import OpenAPIContract
import WireJSON

/// The OpenAPI document the binary carries, read once.
public struct APIDocument: Sendable {
    /// The text, byte for byte as in `openapi.json`.
    public let bytes: [UInt8]
    public let contract: OpenAPIDocument
    /// Its operations with their handlers, bound once for all worlds.
    let routes: Routes

    /// The document compiled into this binary.
    public static let builtIn = Result {
        try APIDocument(bytes: Embedded.openapi)
    }

    private init(bytes: [UInt8]) throws {
        self.bytes = bytes
        contract = try OpenAPIDocument(proven: try JSON.parse(bytes))
        routes = try Routes(contract, handlers: Handlers.all)
    }
}
