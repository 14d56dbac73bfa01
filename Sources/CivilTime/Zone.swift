private import Synchronization

/// A time zone of the IANA database.
///
/// A zone is cheap to create, copy and query, because its transitions are computed once and cached by name.
public struct Zone: Sendable {
    private let table: ZoneTable

    private init(table: ZoneTable) { self.table = table }

    public static let utc = Zone(table: .utc)

    /// Looks up an IANA name or one of its old aliases, case-sensitively. Returns nil for anything else, such as an
    /// abbreviation (`PST`), an offset (`GMT+3`), a path or `Local`.
    public init?(identifier: String) {
        if identifier == "UTC" {
            self = .utc
            return
        }
        guard let table = Self.tables.withLock({ $0.table(for: identifier) }) else { return nil }
        self.table = table
    }

    /// The name the zone was made with.
    public var identifier: String { table.identifier }

    /// All names of the IANA database, in no order.
    package static var identifiers: some Sequence<String> { ZoneData.names }

    /// Returns the zone's offset from UTC at that instant, in seconds.
    public func offsetSeconds(at instant: Instant) -> Int {
        Int(table.period(at: instant.secondsRoundedDown).offsetSeconds)
    }

    /// Returns the latest abbreviation of the offset at that instant, such as `EST` or `+0545`.
    package func abbreviation(at instant: Instant) -> String {
        table.abbreviations[offsetSeconds(at: instant)] ?? "LMT"
    }

    /// Returns the local time at that instant, truncated to seconds.
    public func civil(at instant: Instant) -> CivilDateTime {
        let seconds = instant.secondsRoundedDown
        return CivilDateTime(clockSeconds: seconds + table.period(at: seconds).offsetSeconds)
    }

    /// Converts a local time to an instant. Around a clock change there may be none, or two.
    public func resolve(_ local: CivilDateTime) -> LocalTime {
        let clock = local.clockSeconds
        // The result must be in this window, because no zone has ever had a larger UTC offset.
        let (earliest, latest) = (clock - Self.farthestOffsetSeconds, clock + Self.farthestOffsetSeconds)
        var first: Int64?
        var transition = earliest
        var period = table.period(at: earliest)
        while true {
            let candidate = clock - period.offsetSeconds
            if candidate < period.start {
                // This transition jumps over the local time, so that time is in a gap.
                if first == nil { return .gap(before: Instant(seconds: transition)) }
                break
            }
            if candidate < period.end {
                if let first { return .overlap(first: Instant(seconds: first), second: Instant(seconds: candidate)) }
                first = candidate
            }
            guard period.end <= latest else { break }
            transition = period.end
            period = table.period(at: period.end)
        }
        guard let first else { return .gap(before: Instant(seconds: transition)) }
        return .unique(Instant(seconds: first))
    }

    /// Returns the period of constant UTC offset that contains this Unix time.
    package func period(at second: Int64) -> ZonePeriod { table.period(at: second) }

    private static let farthestOffsetSeconds: Int64 = 26 * 3600
    private static let tables = Mutex(ZoneTables())
}

extension Zone: Hashable {
    public static func == (left: Zone, right: Zone) -> Bool {
        left.table === right.table || left.identifier == right.identifier
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(identifier) }
}

extension Zone: CustomStringConvertible {
    public var description: String { identifier }
}

/// A cache of zone tables, by IANA name.
private struct ZoneTables {
    private var known: [String: ZoneTable] = [:]

    mutating func table(for identifier: String) -> ZoneTable? {
        if let table = known[identifier] { return table }
        guard let table = ZoneTable(identifier: identifier) else { return nil }
        known[identifier] = table
        return table
    }
}
