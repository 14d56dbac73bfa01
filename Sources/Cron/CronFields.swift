internal import CivilTime

/// The parsed fields of a spec. Each field is a bit set, in which bit n is set if the value n matches.
struct CronFields: Hashable, Sendable {
    let seconds: UInt64
    let minutes: UInt64
    let hours: UInt64
    /// Days and months count from 1, so bit 0 is unused here and in `months`.
    let daysOfMonth: UInt64
    let months: UInt64
    /// Bit 0 is Sunday.
    let weekdays: UInt64
    /// Whether a day matches if it is in either `daysOfMonth` or `weekdays`. Otherwise it must be in both.
    ///
    /// This is true if both fields are restricted. A field is unrestricted if an item of its list is `*` or `?`, even
    /// with a step, so `0 0 */2 * MON` means the Mondays with odd dates. Read in source: server-behaviour 6.1, which
    /// names Vixie cron's rule and the real server's library. The library counts a star anywhere in the list, whereas
    /// Vixie cron looks only at the first character.
    let matchesEitherDay: Bool

    /// Whether all 24 hours match. `CronSpec+Zone.swift` explains why this matters when the clocks change.
    var allowsEveryHour: Bool { hours == (1 << 24) - 1 }

    /// Whether the fields can never match, as with 30 February.
    var isImpossible: Bool {
        // The real server's cron library accepts a field that is an empty list.
        if seconds == 0 || minutes == 0 || hours == 0 || months == 0 { return true }
        if matchesEitherDay, weekdays != 0 { return false }
        if !matchesEitherDay, weekdays == 0 { return true }
        var monthsLeft = months
        while monthsLeft != 0 {
            let month = monthsLeft.trailingZeroBitCount
            monthsLeft &= monthsLeft - 1
            // Every date, even 29 February, falls on each weekday in some year, so only the month's length matters.
            let longest = CivilDate.daysInMonth(month, year: Self.leapYear)
            if daysOfMonth & Self.bits(through: longest) != 0 { return false }
        }
        return true
    }

    /// Returns the matching days of a month as a bit set, in which bit 1 is the first day.
    func days(monthLength: Int, firstWeekday: Int) -> UInt64 {
        // Rotate the weekday bits so that bit 0 is the first of the month. Multiplying repeats them for five weeks.
        let turned = ((weekdays >> UInt64(firstWeekday)) | (weekdays << UInt64(7 - firstWeekday))) & 0x7F
        let byWeekday = (turned &* 0x1020_4081) << 1
        let days = matchesEitherDay ? daysOfMonth | byWeekday : daysOfMonth & byWeekday
        return days & Self.bits(through: monthLength) & ~1
    }

    private static let leapYear = 2000

    /// Returns a mask in which bits 0 to `last` are set.
    static func bits(through last: Int) -> UInt64 { ~0 >> UInt64(63 - last) }

    /// Returns the position of the lowest set bit at or above `first`, or nil if there is none.
    static func lowest(_ bits: UInt64, from first: Int) -> Int? {
        guard first < 64 else { return nil }
        let rest = bits & (~0 << UInt64(first))
        return rest == 0 ? nil : rest.trailingZeroBitCount
    }

    /// Returns the position of the highest set bit at or below `last`, or nil if there is none.
    static func highest(_ bits: UInt64, through last: Int) -> Int? {
        guard last >= 0 else { return nil }
        let rest = bits & Self.bits(through: last)
        return rest == 0 ? nil : 63 - rest.leadingZeroBitCount
    }
}
