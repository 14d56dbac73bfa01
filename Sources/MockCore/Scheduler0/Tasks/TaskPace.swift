import CivilTime
import WireJSON

/// How async tasks move from state to state. Documented: product decisions, `PUT /__admin/tasks`.
enum TaskPace: Hashable {
    case immediate
    /// That long in each of the states 0 and 1.
    case after(Span)
    /// Only by a control call.
    case manual

    /// As the control API's document has it.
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

    /// When a task that entered a state at `instant` leaves it; nil: only by a control call.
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
