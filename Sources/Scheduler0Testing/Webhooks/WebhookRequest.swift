import MockCore

extension TestWorld {
    /// The HTTP request of a webhook, to pass on to a router.
    public struct WebhookRequest: Sendable {
        public let method: String
        /// The path and the query.
        public let target: String
        public let headers: [HeaderField]
        /// The JSON of a `WebhookPayload`.
        public let body: [UInt8]

        /// Returns the value of the first header with this name, ignoring case.
        public func header(_ name: String) -> String? {
            headers.first { $0.name.lowercased() == name.lowercased() }?.value
        }

        init(_ request: HTTPRequest) {
            method = request.method
            target = request.target
            // The handler sees the headers that a server at a URL gets.
            let fields = request.headers.filter { $0.name != "Connection" } + [("Connection", "close")]
            headers = fields.map { HeaderField($0.name, $0.value) }
            body = request.body
        }
    }
}
