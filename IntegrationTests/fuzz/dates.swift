import CivilTime

/// A date or duration that parses survives being written and read again.
func check(_ bytes: [UInt8]) throws {
    let text = String(decoding: bytes, as: UTF8.self)
    for case let instant? in [Instant(rfc3339: text), Instant(text: text, in: .utc)] where instant.isWritable {
        precondition(Instant(rfc3339: instant.rfc3339()) == instant)
    }
    for case let span? in [Span(iso8601: text), Span(goDuration: text)] where span.milliseconds >= 0 {
        precondition(Span(iso8601: span.iso8601) == span)
    }
    _ = Zone(identifier: text)
}
