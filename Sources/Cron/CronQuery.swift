public import CivilTime

/// The query of the command `cron next`, which lists the next runs of a spec in a time zone.
public struct CronQuery: Hashable, Sendable {
    public let spec: CronSpec
    public let zone: Zone
    /// Only runs after this instant are listed.
    public let from: Instant
    public let count: Int

    public static let counts = 1...100_000

    /// Parses and validates the command's arguments.
    ///
    /// `zone` is an IANA name. `from` is in RFC 3339 format, or is a date or time without an offset, which is read as
    /// local time in `zone`.
    public init(
        spec: String, zone zoneName: String, from text: String, count: Int, dialect: CronSpec.Dialect = .documented
    ) throws(CronQueryError) {
        do throws(CronError) {
            self.spec = try CronSpec(parsing: spec, dialect: dialect)
        } catch {
            throw .spec(error)
        }
        guard let zone = Zone(identifier: zoneName) else { throw .zone(zoneName) }
        guard let from = Instant(text: text, in: zone) else { throw .from(text) }
        guard Self.counts.contains(count) else { throw .count("\(count)") }
        self.zone = zone
        self.from = from
        self.count = count
    }

    /// One line for each run, in RFC 3339 format with the zone's offset. If there is no run, the only line is `never`.
    public var lines: [String] {
        var lines: [String] = []
        var last = from
        while lines.count < count, let next = spec.next(after: last, in: zone) {
            lines.append(next.rfc3339(offsetSeconds: zone.offsetSeconds(at: next)))
            last = next
        }
        return lines.isEmpty ? ["never"] : lines
    }
}

/// An invalid argument of the command `cron next`.
public enum CronQueryError: Error, Hashable, Sendable {
    case spec(CronError)
    case zone(String)
    case from(String)
    case count(String)
}

extension CronQueryError: CustomStringConvertible {
    /// One line that names the argument, and says what is wrong and what would be valid.
    public var description: String {
        switch self {
        case .spec(let error): error.description
        case .zone(let name):
            "timezone \"\(CronError.excerpt(name))\": the IANA database has no such zone; write it as in Europe/Paris"
        case .from(let text):
            "from \"\(CronError.excerpt(text))\": invalid date; write it as in 2026-11-21T09:30:00+01:00, or without"
                + " an offset for local time in the timezone"
        case .count(let text):
            "count \"\(CronError.excerpt(text))\": expected \(CronQuery.counts.lowerBound)"
                + " to \(CronQuery.counts.upperBound)"
        }
    }
}
