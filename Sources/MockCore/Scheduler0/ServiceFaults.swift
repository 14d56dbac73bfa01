import OpenAPIContract

/// What goes wrong in requests of some kinds only.
protocol RequestFaultEffect: FaultEffect {
    func canMeet(_ route: Route) -> Bool
}

/// What can go wrong behind the AI calls. Read in source: server-behaviour 14, rows 45 to 47.
struct AIFault: RequestFaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    enum Place {
        /// The month's requests are used up.
        case quota
        /// The platform's credits are.
        case credits
        case classifier
        case models
    }

    let place: Place

    /// Those of the first clients are beside the others.
    func canMeet(_ route: Route) -> Bool {
        let path = route.operation.pathTemplate
        return path.contains("/ai/") || path.hasSuffix("/prompt")
    }

    /// How many models fail, the first first; nil: all.
    var models: Int?
}

extension Request {
    /// The fault that hits this request there.
    func fault(_ place: AIFault.Place) -> AIFault? {
        api.engine.meet(AIFault.self, call.faultSubject(operation)) { $0.place == place }?.effect
    }
}

/// What can go wrong with an async task. Read in source: server-behaviour 14, rows 20, 40, 41.
enum TaskFault: FaultEffect {
    static let conditions: [FaultCondition] = [.task]

    /// Nothing is made; nil: the words of a database that failed.
    case fails(output: String?)
    /// It stays in state 1.
    case stuck
    /// Its jobs are made twice.
    case repeated
}

/// The fault `task-unfinished`. It changes only what a read of the task returns.
struct UnfinishedTaskFault: FaultEffect {
    static let conditions: [FaultCondition] = [.task]
}

/// The fault `job-gone`.
struct GoneJobFault: RequestFaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation, .job]

    func canMeet(_ route: Route) -> Bool { route.operation.id == "updateJob" }
}
