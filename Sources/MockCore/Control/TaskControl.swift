import Scheduler0API
import WireJSON

/// Handles `/tasks`, which sets the pace of async tasks and changes a task's state manually.
package enum TaskControl {
    package static func getTasks(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in try overview(request.scheduler0, db) }
    }

    package static func setTaskPace(_ request: ControlRequest) throws -> HTTPResponse {
        let pace = TaskPace(request.body)
        return try request.access { db in
            try TaskQueue(api: request.scheduler0, db: db).setPace(pace)
            return try overview(request.scheduler0, db)
        }
    }

    package static func moveTask(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in ControlResponse.json(try move(request, db)) }
    }

    private static func overview(_ api: Scheduler0, _ db: Database) throws -> HTTPResponse {
        let tasks = try TaskQueue(api: api, db: db).newest()
        var overview = api.taskPace.json.objectValue ?? JSONObject()
        overview["tasks"] = .array(tasks.reversed())
        return ControlResponse.json(.object(overview))
    }

    /// The body is `{"state": 1}`, `{"state": 2}`, or `{"state": 3, "output": "…"}`.
    private static func move(_ request: ControlRequest, _ db: Database) throws -> JSON {
        let requestID = request.parameters.text("requestId") ?? ""
        guard let task = try StoredTask.find(requestID, db) else {
            throw ControlError.missing("task \"\(requestID)\"", hint: "use the request ID that POST /jobs returned")
        }
        let state = request.body.number("state").flatMap(TaskState.init(rawValue:)) ?? .notStarted
        guard !task.state.hasEnded, state.rawValue > task.state.rawValue else {
            throw ControlError(
                status: 409, error: "the task is in state \(task.state.rawValue) and cannot go to \(state.rawValue)",
                hint: "the state can only increase, and 2 and 3 are final")
        }
        let queue = TaskQueue(api: request.scheduler0, db: db)
        switch state {
        case .notStarted, .inProgress: try queue.start(task, due: nil)
        case .success: try queue.carryOut(task)
        case .failed:
            if let output = request.body.text("output") {
                try queue.end(task, .failed, output: output)
            } else {
                try queue.fail(task, "failed by the test")
            }
        }
        return try StoredTask.find(requestID, db)?.json ?? .null
    }
}
