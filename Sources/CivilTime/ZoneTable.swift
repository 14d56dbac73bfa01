/// All periods of one zone, computed on first use. Building a table takes about 20 µs, and a lookup tens of
/// nanoseconds.
final class ZoneTable: Sendable {
    let identifier: String
    /// The latest abbreviation of each offset.
    let abbreviations: [Int: String]
    /// The periods are sorted and contiguous.
    private let periods: [ZonePeriod]
    /// The Unix time at which the table ends. Later times are looked up in its last 400 years, which repeat.
    private let repeated: Int64

    static let utc = ZoneTable(identifier: "UTC", changes: [(.min / 2, 0)], repeated: .max, abbreviations: [0: "UTC"])

    /// Nil unless the IANA database has exactly that name.
    convenience init?(identifier: String) {
        guard let line = ZoneData.line(of: identifier) else { return nil }
        var changes = line.changes.split(separator: ",").map { change in
            let numbers = change.split(separator: " ").compactMap { Int64($0) }
            return (second: numbers.count == 2 ? numbers[0] : .min / 2, offset: numbers.last ?? 0)
        }
        var repeated = Int64.max
        if let rule = YearlyRule(line.rule), let last = changes.last?.second {
            // The rules repeat every 400 years, as the Gregorian calendar and its weekdays do. One extra year is
            // computed so that the last period has an end.
            repeated = last + Self.calendarCycleSeconds + 366 * 86_400
            let year = CivilDate(daysSinceEpoch: Int(last / 86_400)).year
            for change in (year...year + 403).flatMap(rule.changes)
            where change.second > last && change.offset != changes.last?.offset {
                changes.append(change)
            }
        }
        var abbreviations: [Int: String] = [:]
        for pair in line.abbreviations.split(separator: ",").map({ $0.split(separator: " ") }) {
            if let offset = Int(pair[0]) { abbreviations[offset] = String(pair[1]) }
        }
        self.init(identifier: identifier, changes: changes, repeated: repeated, abbreviations: abbreviations)
    }

    private init(
        identifier: String, changes: [(second: Int64, offset: Int64)], repeated: Int64, abbreviations: [Int: String]
    ) {
        self.abbreviations = abbreviations
        self.identifier = identifier
        self.repeated = repeated
        var latestLocalTime = Int64.min / 2
        periods = changes.indices.map { index in
            let (start, offset) = changes[index]
            let end = index + 1 < changes.count ? changes[index + 1].second : .max / 2
            defer { latestLocalTime = max(latestLocalTime, end + offset) }
            return ZonePeriod(
                start: start, end: end, offsetSeconds: offset, firstNewClock: max(start + offset, latestLocalTime))
        }
    }

    /// The period that contains that second since the epoch.
    func period(at second: Int64) -> ZonePeriod {
        guard second >= repeated else { return listed(at: second) }
        let shift = ((second - repeated) / Self.calendarCycleSeconds + 1) * Self.calendarCycleSeconds
        return listed(at: second - shift).shifted(by: shift)
    }

    private func listed(at second: Int64) -> ZonePeriod {
        var (low, high) = (0, periods.count - 1)
        while low < high {
            let middle = (low + high + 1) / 2
            if periods[middle].start <= second { low = middle } else { high = middle - 1 }
        }
        return periods[low]
    }

    private static let calendarCycleSeconds: Int64 = 146_097 * 86_400
}
