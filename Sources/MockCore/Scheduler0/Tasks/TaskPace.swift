import CivilTime
import WireJSON

/// How async tasks move from state to state. Documented: product decisions, `PUT /__admin/tasks`.
enum TaskPace: Hashable {
    case immediate
    /// A task stays this long in each of the states 0 and 1.
    case after(Span)
    /// Only a control request changes a task's state.
    case manual

    /// Reads a value of the control API's schema `TaskPace`.
    init(_ setting: ControlValues) {
        switch setting.text("mode") {
        case "after": self = .after(setting.span("delay") ?? .zero)
        case "manual": self = .manual
        default: self = .immediate
        }
    }

    var json: JSON {
        switch self {
        case .immediate: ["mode": "immediate"]
        case .after(let delay): ["mode": "after", "delay": .string(delay.iso8601)]
        case .manual: ["mode": "manual"]
        }
    }

    /// When a task leaves a state that it entered at `instant`, or nil if only a control request can move it.
    func due(from instant: Instant) -> Instant? {
        switch self {
        case .immediate: instant
        case .after(let delay): instant + delay
        case .manual: nil
        }
    }
}

extension Scheduler0 {
    func setTaskPace(_ pace: TaskPace, _ db: Database) throws {
        try engine.keep("task_pace", pace.json.text, db)
        taskPace = pace
    }
}
