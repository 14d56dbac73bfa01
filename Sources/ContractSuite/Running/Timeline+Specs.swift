import CivilTime
import Scheduler0API

/// The fields of a cron spec after its seconds, in their order.
enum SpecField: String, CaseIterable, Sendable {
    case minute, hour
    case day = "day of the month"
    case month, weekday

    fileprivate var values: ClosedRange<Int> {
        switch self {
        case .minute: 0...59
        case .hour: 0...23
        case .day: 1...31
        case .month: 1...12
        case .weekday: 0...6
        }
    }

    fileprivate func value(at time: CivilDateTime) -> Int {
        switch self {
        case .minute: time.minute
        case .hour: time.hour
        case .day: time.date.day
        case .month: time.date.month
        case .weekday: time.date.weekday
        }
    }
}

extension Timeline {
    /// A spec of six fields for these seconds of the timeline, which may cross midnight or the end of a month.
    ///
    /// - Parameters:
    ///   - named: The fields that list the timeline's values instead of `*`.
    ///   - missed: A field that lists every value but the timeline's, so that the spec does not match.
    ///   - offset: The offset of the job's zone, in seconds.
    func spec(at seconds: [Int64], naming named: [SpecField] = [], missing missed: SpecField? = nil, offset: Int = 0)
        -> String
    {
        func local(_ second: Int64) -> CivilDateTime {
            CivilDateTime(clockSeconds: date(second).secondsRoundedDown + Int64(offset))
        }
        func list(_ values: [Int]) -> String { Set(values).sorted().map { String($0) }.joined(separator: ",") }
        let fields = SpecField.allCases.map { field in
            let current = [0, Self.length].map { field.value(at: local($0)) }
            if field == missed { return list(field.values.filter { !current.contains($0) }) }
            return named.contains(field) ? list(current) : "*"
        }
        return ([list(seconds.map { local($0).second })] + fields).joined(separator: " ")
    }

    /// A spec whose ranges all end at the next second. It is nil if that begins a minute.
    func rangeSpec(from second: Int64) -> String? {
        let end = CivilDateTime(clockSeconds: date(second + 1).secondsRoundedDown)
        guard end.second > 0 else { return nil }
        func range(to last: Int, from lowest: Int = 0) -> String { last > lowest ? "\(last - 1)-\(last)" : "\(last)" }
        // A spec that names both the day and the weekday matches either.
        let fields = SpecField.allCases.map {
            $0 == .day ? "*" : range(to: $0.value(at: end), from: $0.values.lowerBound)
        }
        return ([range(to: end.second)] + fields).joined(separator: " ")
    }

    /// A job that runs at these seconds. It ends on the last, because the real server would otherwise run it once more.
    func job(_ executor: Int64, at seconds: [Int64]) -> JobCreate {
        job(executor, spec: spec(at: seconds), to: seconds.last ?? Self.length)
    }
}
