import APSchedulerTriggers
import CivilTime
import WireJSON

/// A trigger's type and parameters, from a request, a seed or the store.
///
/// `canonical` validates them in the library's order and returns the form that is stored. In that form every date has
/// an offset and every interval has a start date, by default one interval from now.
struct TriggerParameters {
    enum Kind: String {
        case date, interval, cron

        /// The prefix of the library's class name, such as `Cron` in `CronTrigger`.
        var className: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }

        var parameters: [String] {
            switch self {
            case .date: ["run_date", "timezone"]
            case .interval: TriggerParameters.units.map(\.name) + ["start_date", "end_date", "timezone", "jitter"]
            case .cron:
                CronTrigger.Field.allCases.map(\.rawValue) + ["start_date", "end_date", "timezone", "jitter"]
            }
        }
    }

    static let dates = ["run_date", "start_date", "end_date"]

    /// Python validates the units in this order, which decides the error if several are invalid.
    static let units: [(name: String, seconds: Int64)] = [
        ("seconds", 1), ("minutes", 60), ("hours", 3600), ("days", 86_400), ("weeks", 604_800),
    ]

    let kind: Kind
    let values: JSONObject

    init(kind: Kind, values: JSONObject) {
        self.kind = kind
        self.values = values
    }

    /// Adds the scheduler's time zone unless the parameters have a `timezone`.
    func defaulting(to zone: Zone) -> TriggerParameters {
        guard zone != .utc, !values.keys.contains("timezone") else { return self }
        var values = values
        values["timezone"] = .string(zone.identifier)
        return TriggerParameters(kind: kind, values: values)
    }

    /// - Parameter now: Microseconds since the epoch.
    func canonical(now: Int64) throws(TriggerProblem) -> JSONObject {
        let known = kind.parameters
        for key in values.keys where !known.contains(key) {
            throw .unexpectedArgument(key, of: kind.className)
        }
        var stored: JSONObject = ["type": .string(kind.rawValue)]
        let interval = kind == .interval ? try interval() : 0
        let clock = try clock()
        switch kind {
        case .date:
            let date = try date("run_date", clock) ?? ZonedTime(sinceEpoch: now, clock: clock)
            stored["run_date"] = date.map { .string("\($0)") }
        case .interval:
            stored["seconds"] = interval % 1_000_000 == 0 ? .int(interval / 1_000_000) : .double(Double(interval) / 1e6)
            let given = values["start_date"]?.isTruthy == true ? try date("start_date", clock) : nil
            guard let start = given ?? IntervalTrigger.start(after: interval, from: now, clock: clock) else {
                throw .dateTooLarge
            }
            stored["start_date"] = .string("\(start)")
        case .cron:
            stored["start_date"] = try date("start_date", clock).map { .string("\($0)") }
        }
        if kind != .date { stored["end_date"] = try date("end_date", clock).map { .string("\($0)") } }
        if kind == .cron {
            let fields = fields
            do { _ = try CronTrigger(fields: fields, bounds: TriggerBounds()) } catch { throw .value(error) }
            for field in CronTrigger.Field.allCases { stored[field.rawValue] = fields[field].map(JSON.string) }
        }
        if let zone = values["timezone"]?.stringValue, !zone.isEmpty { stored["timezone"] = .string(zone) }
        if let jitter = values["jitter"], !jitter.isNull { stored["jitter"] = jitter }
        return stored
    }

    /// Reads a seed's trigger, such as `{"type": "interval", "seconds": 30}`.
    init(seed: JSON) throws(TriggerProblem) {
        guard var values = seed.objectValue else { throw .triggerType(seed.pythonType) }
        let name = values["type"]?.stringValue ?? ""
        guard let kind = Kind(rawValue: name) else { throw .unknownTrigger(name) }
        values["type"] = nil
        self.init(kind: kind, values: values)
    }

    // MARK: Parameters

    private var fields: [CronTrigger.Field: String] {
        var fields: [CronTrigger.Field: String] = [:]
        for field in CronTrigger.Field.allCases {
            guard let value = values[field.rawValue], !value.isNull else { continue }
            fields[field] = value.pythonText
        }
        return fields
    }

    /// The named zone. For a null or empty name the library uses the host's zone, which is UTC in the mock.
    private func clock() throws(TriggerProblem) -> ZonedTime.Clock {
        let value = values["timezone"] ?? .null
        if !value.isTruthy, kind != .date || value.isNull { return .zone(.utc) }
        guard let name = value.stringValue else { throw .zoneType(value.pythonType) }
        if let zone = Zone(identifier: name) { return .zone(zone) }
        if name.hasPrefix("/") { throw .zoneName(name, .absolute) }
        if name.hasPrefix("../") { throw .zoneName(name, .outside) }
        let segments = name.split(separator: "/", omittingEmptySubsequences: false)
        let isNormalized = !segments.contains { $0.isEmpty || $0 == "." || $0 == ".." }
        throw isNormalized ? .unknownZone(name) : .zoneName(name, .notNormalized)
    }

    private func date(_ name: String, _ clock: ZonedTime.Clock) throws(TriggerProblem) -> ZonedTime? {
        try Self.date(values[name] ?? .null, name: name, clock)
    }

    /// Parses a date in the library's strict format. Returns nil for null.
    static func date(_ value: JSON, name: String, _ clock: ZonedTime.Clock) throws(TriggerProblem) -> ZonedTime? {
        if value.isNull { return nil }
        guard let text = value.stringValue else { throw .dateType(name: name, type: value.pythonType) }
        do { return try ZonedTime(reading: text, clock: clock) } catch { throw .value(error) }
    }

    /// The interval in microseconds. An interval of zero becomes one second.
    private func interval() throws(TriggerProblem) -> Int64 {
        var microseconds = 0.0
        for unit in Self.units {
            guard let value = values[unit.name] else { continue }
            let number = value.boolValue.map { $0 ? 1.0 : 0.0 } ?? value.doubleValue
            guard let number else { throw .unitType(unit: unit.name, type: value.pythonType) }
            guard number.isFinite else { throw .unitInfinite }
            microseconds += (number * Double(unit.seconds) * 1e6).rounded(.toNearestOrEven)
        }
        let days = (microseconds / 86_400e6).rounded(.down)
        guard abs(days) <= Double(Int32.max) else { throw .unitTooLarge }
        guard abs(days) <= 999_999_999 else { throw .daysTooMany(Int64(days)) }
        // The value is clamped to fit an Int64. The limit of 285,000 years is beyond any world's clock.
        let interval = Int64(min(max(microseconds, -9e18), 9e18))
        return interval == 0 ? 1_000_000 : interval
    }
}

// MARK: Stored triggers

extension Trigger {
    /// Builds a trigger from the result of `TriggerParameters.canonical`.
    init(stored: JSONObject) throws(TriggerProblem) {
        let zone = stored["timezone"]?.stringValue.flatMap(Zone.init(identifier:)) ?? .utc
        var bounds = TriggerBounds(clock: .zone(zone), jitter: stored["jitter"]?.jitterSeconds)
        func date(_ name: String) throws(TriggerProblem) -> ZonedTime? {
            try TriggerParameters.date(stored[name] ?? .null, name: name, bounds.clock)
        }
        bounds.start = try date("start_date")
        bounds.end = try date("end_date")
        switch stored["type"]?.stringValue {
        case "interval":
            guard let start = bounds.start else { throw .dateType(name: "start_date", type: "NoneType") }
            // The value is clamped, because a state document can contain any number.
            let microseconds: Double = ((stored["seconds"]?.doubleValue ?? 1) * 1e6).rounded()
            let interval: Int64 = microseconds == 0 ? 1_000_000 : Int64(min(max(microseconds, -9e18), 9e18))
            self = .interval(IntervalTrigger(interval: interval, start: start, bounds: bounds))
        case "cron":
            var fields: [CronTrigger.Field: String] = [:]
            for field in CronTrigger.Field.allCases { fields[field] = stored[field.rawValue]?.stringValue }
            do { self = .cron(try CronTrigger(fields: fields, bounds: bounds)) } catch { throw .value(error) }
        default:
            guard let date = try date("run_date") else { throw .dateType(name: "run_date", type: "NoneType") }
            self = .date(date)
        }
    }

    /// The trigger's fields in a job's response. Observed: flask-apscheduler 4 to 6.
    var responseFields: JSONObject {
        switch self {
        case .date(let date): return ["trigger": "date", "run_date": .string("\(date)")]
        case .interval(let trigger):
            var object: JSONObject = ["trigger": "interval", "start_date": .string("\(trigger.start)")]
            object["end_date"] = trigger.bounds.end.map { .string("\($0)") }
            var seconds = trigger.interval.flooredQuotient(by: 1_000_000)
            for unit in TriggerParameters.units.reversed() {
                // With Python's floor division, only the weeks of a negative interval are negative, and they are
                // omitted.
                let count = seconds.flooredQuotient(by: unit.seconds)
                seconds -= count * unit.seconds
                if count > 0 { object[unit.name] = .int(count) }
            }
            return object
        case .cron(let trigger):
            var object: JSONObject = ["trigger": "cron"]
            object["start_date"] = trigger.bounds.start.map { .string("\($0)") }
            object["end_date"] = trigger.bounds.end.map { .string("\($0)") }
            for (field, text) in trigger.fields { object[field.rawValue] = .string(text) }
            return object
        }
    }
}

extension JSON {
    fileprivate var jitterSeconds: Double? { boolValue.map { $0 ? 1.0 : 0.0 } ?? doubleValue }
}
