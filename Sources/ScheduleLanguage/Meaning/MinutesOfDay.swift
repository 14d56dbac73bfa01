/// A set of minutes of the day, which can represent any schedule within one day.
public struct MinutesOfDay: Hashable, Sendable {
    private var isSet = [Bool](repeating: false, count: 1440)

    public init() {}

    init(_ minutes: some Sequence<Int>) { for minute in minutes { insert(minute) } }

    /// Inserts a minute since midnight. A value outside 0 to 1439 is ignored.
    public mutating func insert(_ minute: Int) {
        if isSet.indices.contains(minute) { isSet[minute] = true }
    }

    func contains(_ minute: Int) -> Bool { isSet.indices.contains(minute) && isSet[minute] }

    func subtracting(_ other: MinutesOfDay) -> MinutesOfDay { MinutesOfDay(minutes.filter { !other.contains($0) }) }

    public var isEmpty: Bool { !isSet.contains(true) }

    public var count: Int { isSet.count { $0 } }

    /// Minutes since midnight, ascending.
    public var minutes: [Int] { isSet.indices.filter { isSet[$0] } }

    /// Groups the hours that have the same minutes, ordered by first hour. Each group becomes one cron expression.
    var groups: [(minutes: [Int], hours: [Int])] {
        let hours = Dictionary(grouping: 0..<24) { hour in (0..<60).filter { isSet[hour * 60 + $0] } }
        return hours.filter { !$0.key.isEmpty }.map { ($0.key, $0.value) }.sorted { $0.hours[0] < $1.hours[0] }
    }

    /// Returns the minutes from `from` up to but excluding `to`, wrapping past midnight.
    static func range(from: Int, to: Int) -> MinutesOfDay {
        MinutesOfDay((0..<(to - from + 1440) % 1440).lazy.map { (from + $0) % 1440 })
    }
}
