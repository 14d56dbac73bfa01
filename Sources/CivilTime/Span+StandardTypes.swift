extension Span {
    /// Rounds the duration to the nearest millisecond, and clamps it to the range of a span.
    public init(_ duration: Duration) {
        let (seconds, attoseconds) = min(max(duration, .seconds(-Int64.max)), .seconds(Int64.max)).components
        let fraction = Span(milliseconds: Int64((Double(attoseconds) / 1e15).rounded()))
        self = Span.seconds(seconds) + fraction
    }

    // These are generic, because overloads for `Int` would make `.days(.init(count))` ambiguous.

    @inlinable public static func milliseconds(_ count: some BinaryInteger) -> Span {
        milliseconds(Int64(clamping: count))
    }

    @inlinable public static func seconds(_ count: some BinaryInteger) -> Span { seconds(Int64(clamping: count)) }

    @inlinable public static func minutes(_ count: some BinaryInteger) -> Span { minutes(Int64(clamping: count)) }

    @inlinable public static func hours(_ count: some BinaryInteger) -> Span { hours(Int64(clamping: count)) }

    /// Each day has 24 hours, whatever a time zone does.
    @inlinable public static func days(_ count: some BinaryInteger) -> Span { days(Int64(clamping: count)) }
}
