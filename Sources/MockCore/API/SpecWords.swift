import ScheduleLanguage
import WireJSON

/// Describes a schedule in English. A spec that cannot be described is returned unchanged.
enum SpecWords {
    /// - Parameter secondsFirst: Whether a spec of five fields begins with the second, as one of six always does.
    static func phrase(_ spec: String, secondsFirst: Bool) -> String {
        guard !spec.isEmpty else { return "once" }
        if let fields = descriptors[spec] { return describe(fields) ?? spec }
        let fields = spec.split(separator: " ").map(String.init)
        guard fields.count == 6 || fields.count == 5 && secondsFirst else { return describe(spec) ?? spec }
        if fields.dropFirst().allSatisfy({ $0 == "*" }), let words = everySecond(fields[0]) { return words }
        guard fields[0] == "0" else { return spec }
        return describe((fields.dropFirst() + (fields.count == 5 ? ["*"] : [])).joined(separator: " ")) ?? spec
    }

    /// Describes a seconds field such as `*` or `*/10`.
    private static func everySecond(_ field: String) -> String? {
        if field == "*" { return "every second" }
        guard field.hasPrefix("*/"), let step = Int(field.dropFirst(2)), step > 1, 60 % step == 0 else { return nil }
        return "every \(step) seconds"
    }

    private static func length(_ seconds: JSON) -> String {
        let units: [(name: String, seconds: Int64)] = [("day", 86_400), ("hour", 3600), ("minute", 60)]
        guard let count = seconds.intValue, let unit = units.first(where: { count % $0.seconds == 0 }) else {
            return "\(seconds.text) seconds"
        }
        return count == unit.seconds ? unit.name : "\(count / unit.seconds) \(unit.name)s"
    }

    private static let descriptors = [
        "@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0",
        "@monthly": "0 0 1 * *", "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *",
    ]

    /// Describes a stored Flask-APScheduler trigger, for example as `every 30 seconds` or `hour 9, minute 30`.
    static func phrase(trigger: JSON) -> String {
        switch trigger["type"]?.stringValue {
        case "date": return "once"
        case "interval": return "every \(length(trigger["seconds"] ?? 0))"
        default:
            let about: Set = ["type", "start_date", "end_date", "timezone", "jitter"]
            return (trigger.objectValue ?? [:]).filter { !about.contains($0.key) && !$0.value.isNull }
                .map { "\($0.key.replacing("_", with: " ")) \($0.value.stringValue ?? $0.value.text)" }
                .joined(separator: ", ")
        }
    }
}
