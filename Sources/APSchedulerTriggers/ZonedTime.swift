package import CivilTime

/// The equivalent of Python's aware `datetime`: a local time with microsecond precision, and a time zone.
///
/// Unlike an `Instant`, it can hold a time that a clock change skips, such as `2031-03-30T02:30:00+01:00` in Paris.
/// Years range from 1 to 9999. Microseconds are counted from 1970-01-01T00:00:00.
package struct ZonedTime: Hashable, Sendable {
    /// A named time zone or a fixed UTC offset, like Python's `tzinfo`.
    package enum Clock: Hashable, Sendable {
        case zone(Zone)
        /// A fixed offset from UTC, of less than 24 hours in either direction.
        case offset(seconds: Int)
    }

    package let clock: Clock
    /// The local time, as microseconds since 1970-01-01T00:00:00.
    package let localMicroseconds: Int64
    /// Whether this is the second occurrence of a local time after the clocks go back, like Python's `fold`.
    package let isSecondPass: Bool

    static let validRange: ClosedRange<Int64> = -62_135_596_800_000_000...253_402_300_799_999_999

    /// Returns nil outside the years 1 to 9999. A local time that a clock change skips is kept unchanged.
    package init?(local microseconds: Int64, isSecondPass: Bool = false, clock: Clock) {
        guard Self.validRange.contains(microseconds) else { return nil }
        self.clock = clock
        self.isSecondPass = isSecondPass
        localMicroseconds = microseconds
    }

    /// Converts microseconds since the epoch to a local time. Returns nil outside the years 1 to 9999.
    package init?(sinceEpoch microseconds: Int64, clock: Clock) {
        guard Self.validRange.contains(microseconds) else { return nil }
        let seconds = microseconds.flooredQuotient(by: 1_000_000)
        switch clock {
        case .offset(let offset):
            self.init(local: microseconds + Int64(offset) * 1_000_000, clock: clock)
        case .zone(let zone):
            let period = zone.period(at: seconds)
            let local = seconds + period.offsetSeconds
            self.init(
                local: microseconds + period.offsetSeconds * 1_000_000, isSecondPass: local < period.firstNewClock,
                clock: clock)
        }
    }

    /// Microseconds since the epoch. A local time that a clock change skips uses the offset from before the change.
    package var microsecondsSinceEpoch: Int64 { localMicroseconds - Int64(offsetSeconds) * 1_000_000 }

    /// The offset from UTC, in seconds.
    package var offsetSeconds: Int {
        switch clock {
        case .offset(let seconds): return seconds
        case .zone(let zone):
            let local = localMicroseconds.flooredQuotient(by: 1_000_000)
            switch zone.resolve(CivilDateTime(clockSeconds: local)) {
            case .unique(let instant): return Int(local - instant.secondsRoundedDown)
            case .overlap(let first, let second):
                return Int(local - (isSecondPass ? second : first).secondsRoundedDown)
            case .gap(let change): return zone.offsetSeconds(at: isSecondPass ? change : change - .seconds(1))
            }
        }
    }

    /// Returns the same instant in another time zone.
    package func on(_ other: Clock) -> ZonedTime? { ZonedTime(sinceEpoch: microsecondsSinceEpoch, clock: other) }

    /// Adds to the local time and ignores clock changes, as Python's `datetime + timedelta` does.
    func setForward(microseconds: Int64) -> ZonedTime? {
        ZonedTime(local: localMicroseconds + microseconds, isSecondPass: isSecondPass, clock: clock)
    }

    /// This time, rounded up to a whole second.
    var roundedUp: ZonedTime? {
        let fraction = localMicroseconds.flooredRemainder(by: 1_000_000)
        return fraction == 0 ? self : ZonedTime(sinceEpoch: microsecondsSinceEpoch + 1_000_000 - fraction, clock: clock)
    }
}

extension ZonedTime: Comparable {
    /// As in Python, times in the same zone compare by local time, even in a repeated hour. Others compare by instant.
    package static func < (left: ZonedTime, right: ZonedTime) -> Bool {
        left.clock == right.clock
            ? left.localMicroseconds < right.localMicroseconds
            : left.microsecondsSinceEpoch < right.microsecondsSinceEpoch
    }
}

extension ZonedTime: CustomStringConvertible {
    /// The time in ISO 8601, such as `2031-05-06T07:08:09.250000+02:00`. A fraction has six digits, and is omitted if
    /// it is zero. The offset includes seconds if it has any.
    package var description: String {
        let fraction = localMicroseconds.flooredRemainder(by: 1_000_000)
        let local = CivilDateTime(clockSeconds: localMicroseconds.flooredQuotient(by: 1_000_000))
        let offset = offsetSeconds
        let distance = abs(offset)
        var text = "\(local)"
        if fraction != 0 { text += "." + String(String(1_000_000 + fraction).dropFirst()) }
        text += (offset < 0 ? "-" : "+") + Self.twoDigits(distance / 3600) + ":" + Self.twoDigits(distance / 60 % 60)
        if distance % 60 != 0 { text += ":" + Self.twoDigits(distance % 60) }
        return text
    }

    private static func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
}
