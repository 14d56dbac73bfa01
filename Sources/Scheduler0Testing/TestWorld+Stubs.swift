import OpenAPIContract

extension TestWorld {
    /// How async tasks progress.
    public enum TaskMode: String, Sendable {
        case immediate, manual
        /// Each of the states 0 and 1 lasts for a delay on the world's clock.
        case after
    }

    /// How one or more attempts of a run end.
    public struct ScriptedOutcome: Hashable, Sendable {
        public enum Result: String, Sendable {
            case success, failure, timeout
            /// The webhook is sent.
            case live
        }

        public static let success = Self(.success)
        public static let failure = Self(.failure)
        public static let timeout = Self(.timeout)
        public static let live = Self(.live)

        fileprivate let json: JSON

        /// - Parameter delay: How long a success or a failure takes on the world's clock.
        public init(_ result: Result, times: Int? = nil, delay: Span? = nil) {
            json = .fields([
                "result": .string(result.rawValue), "times": times.map(JSON.number), "delay": delay.map(JSON.duration),
            ])
        }
    }

    /// A stub of the AI endpoints. In its prompt, `*` is a wildcard.
    public struct PromptStub: Hashable, Sendable {
        public enum Decision: String, Sendable { case clarify, reject }

        fileprivate let json: JSON

        /// - Parameter jobs: Job configurations, such as `["cronExpression": "0 9 * * 1"]`. Other fields get defaults.
        public init(_ prompt: String, jobs: [JSON]) { json = ["prompt": .string(prompt), "jobs": .array(jobs)] }

        public init(_ prompt: String, decision: Decision, message: String? = nil) {
            json = .fields([
                "prompt": .string(prompt), "decision": .string(decision.rawValue), "message": message.map(JSON.string),
            ])
        }
    }

    /// Sets how async tasks progress. Only `.after` takes a delay.
    public func tasks(_ mode: TaskMode, delay: Span? = nil) async throws {
        try await call("PUT", "tasks", .fields(["mode": .string(mode.rawValue), "delay": delay.map(JSON.duration)]))
    }

    /// Sets the state of a task. It can only increase, and only `.failed` takes an output.
    public func moveTask(_ requestID: String, to state: TaskState, output: String? = nil) async throws {
        let body = JSON.fields(["state": .int(Int64(state.rawValue)), "output": output.map(JSON.string)])
        try await call("POST", "tasks/\(PercentEncoding.segment(requestID))", body)
    }

    /// Scripts an executor's next attempts, which then send no webhook. Later attempts have the result `then`.
    public func outcomes(
        _ executor: Int64, _ outcomes: [ScriptedOutcome], then: ScriptedOutcome.Result = .success
    ) async throws {
        let script: JSON = ["outcomes": .array(outcomes.map(\.json)), "then": .string(then.rawValue)]
        try await call("PUT", "executors/\(executor)/outcomes", script)
    }

    /// Sends the executor's webhooks again.
    public func endOutcomes(_ executor: Int64) async throws {
        try await call("DELETE", "executors/\(executor)/outcomes")
    }

    /// Replaces the stubs of the AI endpoints. The first match wins, and the grammar answers other prompts.
    public func prompts(_ stubs: [PromptStub]) async throws {
        try await call("PUT", "prompts", ["answers": .array(stubs.map(\.json))])
    }
}
