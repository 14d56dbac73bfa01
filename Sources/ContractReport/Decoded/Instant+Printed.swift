import CivilTime

extension Instant {
    /// Reads a date as common languages print one: with a blank or a `T` before the time, and with an offset such as
    /// `+05:30`, ` +0530 IST`, `+05` or ` UTC`. A date without an offset is in UTC.
    init?(printed text: String) {
        let start = text.dropFirst("0000-00-00T00:00".count).firstIndex { "+-Zz ".contains($0) } ?? text.endIndex
        guard let local = Instant(text: String(text[..<start]), in: .utc),
            let offset = Self.offset(text[start...].trimmingPrefix(" "))
        else { return nil }
        self = local - offset
    }

    private static func offset(_ text: Substring) -> Span? {
        if ["", "Z", "z", "UTC"].contains(text) { return .zero }
        let digits = text.dropFirst().prefix { $0 != " " }.filter { $0 != ":" }
        guard text.first == "+" || text.first == "-", [2, 4].contains(digits.count),
            let hours = UInt8(digits.prefix(2)), let minutes = UInt8(digits.count == 4 ? digits.suffix(2) : "0")
        else { return nil }
        return Span(milliseconds: (Int64(hours) * 60 + Int64(minutes)) * (text.first == "-" ? -60_000 : 60_000))
    }
}
