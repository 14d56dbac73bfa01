extension TestWorld {
    /// One run of a job, as its executor's receiver gets it.
    public struct Webhook: Sendable {
        public let job: Job
        /// When the job ran before; nil at its first run. With the job's ID, it identifies a repeated webhook.
        public let lastExecutionDateTime: Timestamp?
        public let lastExecutionStatus: String
        let request: WebhookRequest

        public var method: String { request.method }
        /// The path and the query.
        public var target: String { request.target }
        public var body: [UInt8] { request.body }
        public var secret: String? { header("X-Webhook-Secret") }

        /// The first header `name`, compared without case.
        public func header(_ name: String) -> String? { request.header(name).flatMap { $0.isEmpty ? nil : $0 } }

        /// A request has several runs if its executor aggregates payloads.
        static func all(in request: WebhookRequest) throws -> [Webhook] {
            let payload: WebhookPayload = try JSON.parse(request.body).decoded()
            return payload.runs.map { run in
                Webhook(
                    job: run.job, lastExecutionDateTime: run.lastExecutionDateTime,
                    lastExecutionStatus: run.lastExecutionStatus, request: request)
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
