import Foundation

extension TestWorld {
    /// A logged request and its response, with secrets masked.
    public struct Exchange: Decodable, Hashable, Sendable {
        public let request: Message
        /// Nil if a webhook's receiver did not respond.
        public let response: Message?

        private enum CodingKeys: String, CodingKey {
            case request
            case response = "answer"
        }
    }

    /// One half of an ``Exchange``.
    public struct Message: Decodable, Hashable, Sendable {
        /// The names are in lower case.
        public let headers: [String: String]
        /// Parsed JSON, any other body as a string, or null for none.
        public let body: JSON

        /// The header of this name, in any case.
        public func header(_ name: String) -> String? { headers[name.lowercased()] }
    }

    /// The headers and bodies of a row of ``requests()``.
    public func request(_ row: Request) async throws -> Exchange { try await control.read("GET", "requests/\(row.id)") }

    /// The headers and bodies of a row of ``deliveries()``.
    public func delivery(_ row: Delivery) async throws -> Exchange {
        try await control.read("GET", "deliveries/\(row.id)")
    }
}
