import OpenAPIContract

extension TestWorld {
    /// What the stubbed function of a Flask-APScheduler job does.
    public enum FunctionResult: String, Sendable {
        case success, raises
        /// The function cannot be imported.
        case missing
    }

    /// One call of a Flask-APScheduler job's function.
    public struct FunctionCall: Decodable, Hashable, Sendable {
        /// The time on the world's clock.
        public let at: Timestamp
        /// A reference such as `tasks:tea`.
        public let function: String
        public let jobID: JobID
        public let args: JSON
        public let kwargs: JSON

        private enum CodingKeys: String, CodingKey {
            case at, args, kwargs
            case function = "func"
            case jobID = "jobId"
        }
    }

    /// Sets what a function of Flask-APScheduler jobs does, such as `tasks:tea`.
    ///
    /// - Parameter message: The message of the exception. Only `.raises` takes one.
    /// - Parameter delay: How long a call takes on the world's clock; by default no time.
    public func function(
        _ name: String, result: FunctionResult = .success, message: String? = nil, delay: Span? = nil
    ) async throws {
        let behaviour = JSON.fields([
            "result": .string(result.rawValue), "message": message.map(JSON.string), "delay": delay.map(JSON.duration),
        ])
        try await call("PUT", "functions/\(PercentEncoding.segment(name))", behaviour)
    }

    /// The calls of one function, or of all, oldest first.
    public func functionCalls(_ name: String? = nil) async throws -> [FunctionCall] {
        try await control.list("calls", at: name.map { "functions/\(PercentEncoding.segment($0))" } ?? "functions")
    }
}
