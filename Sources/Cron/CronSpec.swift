public import CivilTime

/// A parsed cron spec, which computes the times at which a job runs.
///
/// A field is a list of numbers, names (`JAN` or `MON`, in any case), `*` or `?`, ranges (`1-5`) and steps (`*/5` or
/// `1-30/5`). The step `5/10` goes from 5 to the field's maximum. If the day of the month and the day of the week are
/// both restricted, a day has to match only one of them (see `CronFields.matchesEitherDay`).
///
/// Instead of fields, a spec can be a descriptor: `@yearly`, `@annually`, `@monthly`, `@weekly`, `@daily`, `@midnight`,
/// `@hourly`, or `@every` with a Go duration such as `1h30m`.
///
/// `CronSpec+Zone.swift` describes and implements the rules for daylight saving time.
public struct CronSpec: Hashable, Sendable {
    /// Determines what each field means in a spec of five or six fields.
    public enum Dialect: Hashable, Sendable {
        /// Five fields are the minute, hour, day of month, month and day of week. Six fields begin with the second.
        case documented
        /// Five fields are the second, minute, hour, day of month and month. Six fields end with the day of week.
        ///
        /// This is the real server's dialect. It also follows that server's cron library in the spellings it accepts,
        /// in running twice in a repeated hour, and in searching only five years ahead.
        case secondsFirst

        /// Returns the fields in their written order, or an empty list if `fieldCount` is invalid.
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
        /// The interval is a whole number of seconds, and at least one.
        case every(Span)
    }

    /// The spec as it was written.
    public let text: String
    let rule: Rule
    let library: CronLibraryRules

    /// Parses a spec of at most 1,000 bytes, whose fields are separated by any amount of whitespace.
    public init(parsing text: String, dialect: Dialect = .documented) throws(CronError) {
        try self.init(parsing: text, dialect: dialect, library: dialect == .secondsFirst ? .all : [])
    }

    /// Parses a spec with the field order of `dialect` and only the given rules of the real server's library.
    package init(parsing text: String, dialect: Dialect, library: CronLibraryRules) throws(CronError) {
        rule = try CronReader(dialect: dialect, usesLibrarySyntax: library.contains(.syntax)).rule(of: text)
        self.library = library
        self.text = text
    }

    /// The interval of an `@every` spec, or nil for any other spec.
    ///
    /// An `@every` spec has no fixed times. Its next run is one interval after the last.
    public var interval: Span? { if case .every(let span) = rule { span } else { nil } }

    /// The number of runs on a matching day without a clock change, or nil for `@every`.
    public var runsADay: Int? {
        guard case .fields(let fields) = rule else { return nil }
        return fields.seconds.nonzeroBitCount * fields.minutes.nonzeroBitCount * fields.hours.nonzeroBitCount
    }

    /// The matching minutes, hours, days of the month, months and days of the week, each in ascending order. This is
    /// nil for `@every`, and if a day has to match only one of the two day fields.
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
