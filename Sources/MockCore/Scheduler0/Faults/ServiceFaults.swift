import OpenAPIContract

/// A fault that can affect only some operations. `canMeet` lets a `where` filter that selects none of them be rejected.
protocol RequestFaultEffect: FaultEffect {
    func canMeet(_ route: Route) -> Bool
}

/// A fault of the AI endpoints. Read in source: server-behaviour 14, rows 45 to 47.
struct AIFault: RequestFaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    enum Place {
        /// The monthly quota is used up.
        case quota
        /// The account's platform credits are used up.
        case credits
        case classifier
        case models
    }

    let place: Place

    /// The oldest clients use `/prompt`, which is not under `/ai`.
    func canMeet(_ route: Route) -> Bool {
        let path = route.operation.pathTemplate
        return path.contains("/ai/") || path.hasSuffix("/prompt")
    }

    /// How many of the account's models fail, counted from the first. If it is nil, all fail.
    var models: Int?
}

extension Request {
    /// Returns and counts the AI fault that applies to this request at the given stage.
    func fault(_ place: AIFault.Place) -> AIFault? {
        api.engine.triggerFault(AIFault.self, call.faultSubject(operation)) { $0.place == place }?.effect
    }
}

/// What can go wrong with an async task. Read in source: server-behaviour 5; 14, rows 40 and 41.
enum TaskFault: FaultEffect {
    static let conditions: [FaultCondition] = [.task]

    /// The task fails without doing its work. The default output is a database error.
    case fails(output: String?)
    /// The task stays in state 1.
    case stuck
    /// The task creates each job twice.
    case repeated
}

/// The fault `task-unfinished`. It changes only what a read of the task returns.
struct UnfinishedTaskFault: FaultEffect {
    static let conditions: [FaultCondition] = [.task]
}

/// The fault `job-gone`, which deletes a job just before a request updates it.
struct GoneJobFault: RequestFaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation, .job]

    func canMeet(_ route: Route) -> Bool { route.operation.id == "updateJob" }
}

extension NewerResponseFault: RequestFaultEffect {
    func canMeet(_ route: Route) -> Bool { route.operation.response(for: 204) == nil }
}
