public import CivilTime

/// When a job runs: a cron spec, read and ready to be asked for instants.
///
/// Fields are numbers, names (`JAN`, `MON`, upper or lower case), `*` or `?`, ranges (`1-5`), steps (`*/5`, `1-30/5`;
/// `5/10` goes from 5 to the end) and lists of these. When day of month and day of week are both restricted, either is
/// enough (see `CronFields.matchesEitherDay`). Or a descriptor: `@yearly`, `@annually`, `@monthly`, `@weekly`,
/// `@daily`, `@midnight`, `@hourly`, or `@every` with a Go duration such as `1h30m`.
///
/// What summer time does to a spec is said, and done, in `CronSpec+Zone.swift`.
public struct CronSpec: Hashable, Sendable {
    /// What the fields are, by their number.
    public enum Dialect: Hashable, Sendable {
        /// 5 fields: minute, hour, day of month, month, day of week. 6: the same after a field for the second.
        ///
        /// Documented: product 1 (cron spec).
        case documented
        /// 5 fields: second, minute, hour, day of month, month. 6: the same before a field for the day of week.
        ///
        /// This is the real server's dialect. It also follows that server's cron library in the spellings it accepts,
        /// in running twice in a repeated hour, and in searching only five years ahead.
        ///
        /// Read in source: server-behaviour 6.1.
        case secondsFirst

        /// The fields in the order they are written; none for a number of fields that is wrong.
        func layout(fieldCount: Int) -> [CronField] {
            switch (self, fieldCount) {
            case (.documented, 5): [.minute, .hour, .dayOfMonth, .month, .dayOfWeek]
            case (.secondsFirst, 5): [.second, .minute, .hour, .dayOfMonth, .month]
            case (_, 6): CronField.allCases
            default: []
            }
        }
    }

    enum Rule: Hashable, Sendable {
        case fields(CronFields)
        /// Whole seconds, at least one.
        case every(Span)
    }

    /// The spec as it was written.
    public let text: String
    let rule: Rule
    let library: CronLibraryRules

    /// Reads a spec of at most 1000 bytes; fields are separated by blanks, blanks around them do not matter.
    public init(parsing text: String, dialect: Dialect = .documented) throws(CronError) {
        try self.init(parsing: text, dialect: dialect, library: dialect == .secondsFirst ? .all : [])
    }

    /// Reads a spec with the field order of `dialect` and only the given rules of the real server's library.
    package init(parsing text: String, dialect: Dialect, library: CronLibraryRules) throws(CronError) {
        rule = try CronReader(dialect: dialect, usesLibrarySyntax: library.contains(.syntax)).rule(of: text)
        self.library = library
        self.text = text
    }

    /// The interval of `@every`; nil for a spec that names times.
    ///
    /// Such a spec has no times of its own: its next run is an interval after the last.
    public var interval: Span? { if case .every(let span) = rule { span } else { nil } }

    /// How many runs a day has that it allows; nil for `@every`.
    public var runsADay: Int? {
        guard case .fields(let fields) = rule else { return nil }
        return fields.seconds.nonzeroBitCount * fields.minutes.nonzeroBitCount * fields.hours.nonzeroBitCount
    }

    /// The allowed minutes, hours, days of the month, months and days of the week, each ascending. Nil for `@every`, and
    /// where a day has to match only one of the two day fields.
    package var fieldValues: [[Int]]? {
        guard case .fields(let fields) = rule, !fields.matchesEitherDay else { return nil }
        return [fields.minutes, fields.hours, fields.daysOfMonth, fields.months, fields.weekdays].map { bits in
            (0..<60).filter { bits >> $0 & 1 == 1 }
        }
    }

    /// Whether no instant can ever match, as for 30 February.
    public var isImpossible: Bool { if case .fields(let fields) = rule { fields.isImpossible } else { false } }
}

extension CronSpec: CustomStringConvertible {
    public var description: String { text }
}
