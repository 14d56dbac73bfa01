/// Behaviours of robfig/cron v1.2.0, the real server's cron library, that can be enabled one by one.
///
/// Measured by running the library: observed 1 (M2, M4, M5).
package struct CronLibraryRules: OptionSet, Hashable, Sendable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Descriptors allow no extra whitespace. Fields allow empty list items, plus signs and Unicode whitespace.
    package static let syntax = CronLibraryRules(rawValue: 1)
    /// A local time that occurs twice when clocks go back matches twice.
    package static let repeatedTimes = CronLibraryRules(rawValue: 2)
    /// The search for the next run ends with the fifth calendar year after the one it starts in.
    package static let fiveYearSearch = CronLibraryRules(rawValue: 4)

    package static let all: CronLibraryRules = [.syntax, .repeatedTimes, .fiveYearSearch]
}
