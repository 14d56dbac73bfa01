import MockCore

extension TestWorld {
    /// One run of a job, as its executor's receiver gets it.
    public struct Webhook: Sendable {
        public let job: Job
        /// When the job ran before; nil at its first run. With the job's ID, it identifies a repeated webhook.
        public let lastExecutionDateTime: Timestamp?
        public let lastExecutionStatus: String
        let request: HTTPRequest

        public var method: String { request.method }
        /// The path and the query.
        public var target: String { request.target }
        public var body: [UInt8] { request.body }
        public var secret: String? { header("X-Webhook-Secret") }

        /// The first header `name`, compared without case.
        public func header(_ name: String) -> String? { request.header(name) }

        /// A request has several runs if its executor aggregates payloads.
        static func all(in request: HTTPRequest) throws -> [Webhook] {
            let body = try JSON.parse(request.body)
            return try (body["jobs"]?.arrayValue ?? [body]).map { run in
                let payload: InvocationPayload = try run.decoded()
                guard let job = payload.job else { throw Failure("the request to \(request.path) has no job") }
                return Webhook(
                    job: job, lastExecutionDateTime: payload.lastExecutionDateTime,
                    lastExecutionStatus: payload.lastExecutionStatus, request: request)
            }
        }
    }

    /// What a handler throws to refuse a webhook on purpose, such as one with a wrong secret.
    public struct Rejection: Error {
        /// From 400 to 599.
        public let status: Int

        public init(status: Int) { self.status = status }
    }
}
