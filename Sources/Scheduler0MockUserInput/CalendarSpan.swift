package import CivilTime

/// A duration that may begin with years and months, such as `1y6mo` or `1mo2d`. Those have no fixed length.
package struct CalendarSpan: Equatable {
    package static let inputExamples = "90s, 1h30m, 7d, 1mo, 1y6mo or PT1H30M"
    /// No clock can move further.
    private static let maximumMonths = 120_000

    package let months: Int
    package let rest: Span

    package init?(input: String) {
        var text = Substring(input)
        var months = 0
        for (units, size) in [(["y", "year", "years"], 12), (["mo", "month", "months"], 1)] {
            let digits = text.prefix { $0.isASCII && $0.isNumber }
            let unit = text[digits.endIndex...].prefix(while: \.isLetter)
            guard units.contains(String(unit)), let count = Int32(digits) else { continue }
            months += size * Int(count)
            text = text[unit.endIndex...].trimmingPrefix(" ")
        }
        guard months <= Self.maximumMonths,
            let rest = text.isEmpty && !input.isEmpty ? .zero : Span(input: String(text))
        else { return nil }
        (self.months, self.rest) = (months, rest)
    }
}
