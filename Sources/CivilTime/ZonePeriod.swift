/// An interval in which a zone's UTC offset is constant. All values are in seconds.
///
/// Adjacent periods may have the same offset.
package struct ZonePeriod: Hashable, Sendable {
    /// The inclusive start, as a Unix time.
    package let start: Int64
    /// The exclusive end, as a Unix time.
    package let end: Int64
    /// The offset from UTC, in seconds.
    package let offsetSeconds: Int64
    /// The first local time (see `CivilDateTime.clockSeconds`) in this period that did not also occur in an earlier
    /// one. It is later than `start + offsetSeconds` if the period begins with the clocks going back.
    package let firstNewClock: Int64

    func shifted(by seconds: Int64) -> ZonePeriod {
        ZonePeriod(
            start: start + seconds, end: end + seconds, offsetSeconds: offsetSeconds,
            firstNewClock: firstNewClock + seconds)
    }
}
