package import CivilTime

/// A date and time as Python's `datetime` has it: what a clock shows, to the microsecond, and where that clock hangs.
///
/// Unlike an `Instant` it can name a time that its clock skips: `2031-03-30T02:30:00+01:00` in Paris. The years are 1 to
/// 9999. All microseconds are those since 1970-01-01T00:00:00.
package struct ZonedTime: Hashable, Sendable {
    /// What the clock goes by.
    package enum Clock: Hashable, Sendable {
        case zone(Zone)
        /// Seconds ahead of UTC, less than a day either way.
        case offset(seconds: Int)
    }

    package let clock: Clock
    /// Counted on the clock's face: those since the epoch if it hung in UTC.
    package let faceMicroseconds: Int64
    /// Whether the clock shows this time for the second time, having been put back in between.
    package let isSecondPass: Bool

    static let faces: ClosedRange<Int64> = -62_135_596_800_000_000...253_402_300_799_999_999

    /// Nil outside the years 1 to 9999. A skipped time stays as it is named.
    package init?(face microseconds: Int64, isSecondPass: Bool = false, clock: Clock) {
        guard Self.faces.contains(microseconds) else { return nil }
        self.clock = clock
        self.isSecondPass = isSecondPass
        faceMicroseconds = microseconds
    }

    /// What the clock shows that long after the epoch; nil outside the years 1 to 9999.
    package init?(sinceEpoch microseconds: Int64, clock: Clock) {
        guard Self.faces.contains(microseconds) else { return nil }
        let seconds = microseconds.flooredQuotient(by: 1_000_000)
        switch clock {
        case .offset(let offset):
            self.init(face: microseconds + Int64(offset) * 1_000_000, clock: clock)
        case .zone(let zone):
            let period = zone.period(at: seconds)
            let face = seconds + period.offsetSeconds
            self.init(
                face: microseconds + period.offsetSeconds * 1_000_000, isSecondPass: face < period.firstNewClock,
                clock: clock)
        }
    }

    /// Microseconds since the epoch. A skipped time counts as if the clock had not been put forward.
    package var microsecondsSinceEpoch: Int64 { faceMicroseconds - Int64(offsetSeconds) * 1_000_000 }

    /// Seconds ahead of UTC.
    package var offsetSeconds: Int {
        switch clock {
        case .offset(let seconds): return seconds
        case .zone(let zone):
            let face = faceMicroseconds.flooredQuotient(by: 1_000_000)
            switch zone.resolve(CivilDateTime(clockSeconds: face)) {
            case .unique(let instant): return Int(face - instant.secondsRoundedDown)
            case .overlap(let first, let second):
                return Int(face - (isSecondPass ? second : first).secondsRoundedDown)
            case .gap(let change): return zone.offsetSeconds(at: isSecondPass ? change : change - .seconds(1))
            }
        }
    }

    /// The same moment on another clock.
    package func on(_ other: Clock) -> ZonedTime? { ZonedTime(sinceEpoch: microsecondsSinceEpoch, clock: other) }

    /// The clock set forward by hand, whatever it skips or repeats meanwhile.
    func setForward(microseconds: Int64) -> ZonedTime? {
        ZonedTime(face: faceMicroseconds + microseconds, isSecondPass: isSecondPass, clock: clock)
    }

    /// The first full second from here on.
    var roundedUp: ZonedTime? {
        let fraction = faceMicroseconds.flooredRemainder(by: 1_000_000)
        return fraction == 0 ? self : ZonedTime(sinceEpoch: microsecondsSinceEpoch + 1_000_000 - fraction, clock: clock)
    }
}

extension ZonedTime: Comparable {
    /// By their faces on one clock, also where it repeats itself; else by the moment.
    package static func < (left: ZonedTime, right: ZonedTime) -> Bool {
        left.clock == right.clock
            ? left.faceMicroseconds < right.faceMicroseconds
            : left.microsecondsSinceEpoch < right.microsecondsSinceEpoch
    }
}

extension ZonedTime: CustomStringConvertible {
    /// `2031-05-06T07:08:09.250000+02:00`: six digits of a fraction or none, always an offset, with seconds if it has any.
    package var description: String {
        let fraction = faceMicroseconds.flooredRemainder(by: 1_000_000)
        let face = CivilDateTime(clockSeconds: faceMicroseconds.flooredQuotient(by: 1_000_000))
        let offset = offsetSeconds
        let distance = abs(offset)
        var text = "\(face)"
        if fraction != 0 { text += "." + String(String(1_000_000 + fraction).dropFirst()) }
        text += (offset < 0 ? "-" : "+") + Self.twoDigits(distance / 3600) + ":" + Self.twoDigits(distance / 60 % 60)
        if distance % 60 != 0 { text += ":" + Self.twoDigits(distance % 60) }
        return text
    }

    private static func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
}
