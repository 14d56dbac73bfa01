/// A date in the proleptic Gregorian calendar, which RFC 3339 uses.
///
/// Dates are clamped to the range of `Instant`.
public struct CivilDate: Hashable, Comparable, Sendable {
    public let year: Int
    /// 1 to 12.
    public let month: Int
    /// 1 to 31.
    public let day: Int

    /// Returns nil if the date does not exist, or is outside the range of `Instant`.
    public init?(year: Int, month: Int, day: Int) {
        guard (1...12).contains(month), Self.years.contains(year), day >= 1,
            day <= Self.daysInMonth(month, year: year)
        else { return nil }
        self.year = year
        self.month = month
        self.day = day
    }

    /// Creates the date that is `daysSinceEpoch` days after 1970-01-01.
    public init(daysSinceEpoch: Int) {
        let days = min(max(daysSinceEpoch, Self.days.lowerBound), Self.days.upperBound)
        // Counting from 0000-03-01 puts the leap day at the end of the year, where it does not shift other months.
        let shifted = days + Self.daysFromMarchOfYear0
        let era = (shifted >= 0 ? shifted : shifted - (Self.daysInEra - 1)) / Self.daysInEra
        let dayOfEra = shifted - era * Self.daysInEra
        let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let monthFromMarch = (5 * dayOfYear + 2) / 153
        day = dayOfYear - (153 * monthFromMarch + 2) / 5 + 1
        month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
        year = era * 400 + yearOfEra + (month <= 2 ? 1 : 0)
    }

    /// Days since 1970-01-01; negative before.
    public var daysSinceEpoch: Int { Self.daysSinceEpoch(year: year, month: month, day: day) }

    /// 0 for Sunday to 6 for Saturday.
    public var weekday: Int { Self.weekday(daysSinceEpoch: daysSinceEpoch) }

    /// Adds days, and clamps the result to the supported range.
    public func adding(days: Int) -> CivilDate {
        let (sum, isOverflow) = daysSinceEpoch.addingReportingOverflow(days)
        guard isOverflow else { return CivilDate(daysSinceEpoch: sum) }
        return CivilDate(daysSinceEpoch: days < 0 ? .min : .max)
    }

    /// Adds months. If the resulting month is too short for this day, returns its last day.
    public func adding(months: Int) -> CivilDate {
        let (sum, isOverflow) = (year * 12 + month - 1).addingReportingOverflow(months)
        guard !isOverflow else { return self }
        let total = Int64(sum)
        let (year, month) = (Int(total.flooredQuotient(by: 12)), Int(total.flooredRemainder(by: 12)) + 1)
        return CivilDate(year: year, month: month, day: min(day, Self.daysInMonth(month, year: year))) ?? self
    }

    /// Returns the number of days in the month, or 0 if `month` is not between 1 and 12.
    public static func daysInMonth(_ month: Int, year: Int) -> Int {
        switch month {
        case 2: isLeapYear(year) ? 29 : 28
        case 4, 6, 9, 11: 30
        case 1, 3, 5, 7, 8, 10, 12: 31
        default: 0
        }
    }

    public static func isLeapYear(_ year: Int) -> Bool { year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) }

    public static func < (left: CivilDate, right: CivilDate) -> Bool {
        (left.year, left.month, left.day) < (right.year, right.month, right.day)
    }

    /// Returns the number of days since 1970-01-01. The date must be valid.
    package static func daysSinceEpoch(year: Int, month: Int, day: Int) -> Int {
        let yearFromMarch = month <= 2 ? year - 1 : year
        let era = (yearFromMarch >= 0 ? yearFromMarch : yearFromMarch - 399) / 400
        let yearOfEra = yearFromMarch - era * 400
        let dayOfYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
        let dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear
        return era * daysInEra + dayOfEra - daysFromMarchOfYear0
    }

    /// 0 for Sunday to 6 for Saturday; 1970-01-01 was a Thursday.
    package static func weekday(daysSinceEpoch days: Int) -> Int { ((days % 7) + 11) % 7 }

    /// The range of `Instant` plus one day at each end, so that adding a UTC offset cannot go out of range.
    private static let days = -106_751_991_169...106_751_991_169
    private static let years = -292_275_000...292_275_000
    private static let daysInEra = 146_097
    private static let daysFromMarchOfYear0 = 719_468
}

extension CivilDate: CustomStringConvertible {
    /// The date in ISO 8601 format, such as `2026-11-21`.
    public var description: String { CivilText.text { $0.append(self) } }
}
