extension TestWorld {
    /// One run of a job, as its executor's receiver gets it.
    public struct Webhook: Sendable {
        public let job: Job
        /// When the job ran before; nil at its first run. With the job's ID, it identifies a repeated webhook.
        public let lastExecutionDateTime: Timestamp?
        /// The result of the previous run: `success`, `failed`, or `scheduled` if there was none. The real server
        /// changes it between the attempts of one run.
        public let lastExecutionStatus: String
        let request: WebhookRequest

        public var method: String { request.method }
        /// The path and the query.
        public var target: String { request.target }
        /// The JSON of the whole request, which has the other jobs too if it is aggregated.
        public var body: [UInt8] { request.body }
        /// The header `X-Webhook-Secret`; nil if it is missing or empty.
        public var secret: String? { header("X-Webhook-Secret") }

        /// Returns the value of the first header with this name, ignoring case; nil if it is missing or empty.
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
        /// The response's status, from 400 to 599. Any other value counts as an error of the handler, and gives 500.
        public let status: Int

        public init(status: Int) { self.status = status }
    }
}
