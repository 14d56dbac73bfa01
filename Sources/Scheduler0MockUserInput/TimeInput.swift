package import CivilTime

extension Instant {
    package static let inputExamples = "2026-01-01, 2026-01-01T09:00 or 2026-01-01T09:00:00Z"

    /// Reads a date as people and their tools write it: RFC 3339, where the time, the seconds and the offset are
    /// optional and a space may replace the `T`. A date without an offset is local to `zone`.
    package init?(input: String, in zone: Zone = .utc) {
        guard let instant = Instant(text: input, in: zone) ?? Instant(text: Self.completed(input), in: zone) else {
            return nil
        }
        self = instant
    }

    private static func completed(_ input: String) -> String {
        var rest = input.dropFirst(10)
        guard let separator = rest.popFirst(), "Tt ".contains(separator) else { return input }
        let time = rest.prefix { "0123456789:.".contains($0) }
        var offset = String(rest[time.endIndex...].trimmingPrefix(" "))
        if offset == "UTC" { offset = "Z" }
        // +01 and +0100
        if offset.count == 3 { offset += ":00" }
        if offset.count == 5 { offset = "\(offset.prefix(3)):\(offset.suffix(2))" }
        return "\(input.prefix(10))T\(time)\(time.count == 5 ? ":00" : "")\(offset)"
    }
}

extension Span {
    package static let inputExamples = "90s, 1h30m, 7d or PT1H30M"

    /// Reads a duration without a sign: ISO 8601 (`P7D`), or Go's notation extended by days and weeks (`1d12h`).
    package init?(input: String) {
        guard let span = Span(iso8601: input) ?? Self.withUnits(input) else { return nil }
        self = span
    }

    private static func withUnits(_ input: String) -> Span? {
        if input == "0" { return .zero }
        var rest = Substring(input)
        var total = Span.zero
        repeat {
            let number = rest.prefix { "0123456789.".contains($0) }
            let unit = rest[number.endIndex...].prefix(while: \.isLetter)
            rest = rest[unit.endIndex...].trimmingPrefix(" ")
            let part =
                unit == "d" || unit == "w"
                ? Span(iso8601: "P\(number)\(unit.uppercased())") : Span(goDuration: "\(number)\(unit)")
            guard let part, !unit.isEmpty, part.milliseconds <= .max - total.milliseconds else { return nil }
            total = total + part
        } while !rest.isEmpty
        return total
    }
}
