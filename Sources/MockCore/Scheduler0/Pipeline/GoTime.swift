import CivilTime

/// Reads a date as Go does, with the errors of its JSON decoder. Measured: observed 1 (M3).
struct GoTime {
    private let text: String
    private var rest: ArraySlice<UInt8>

    /// Throws the real server's 422 unless `text` is a date that Go accepts.
    static func validate(_ text: String) throws(Problem) {
        var parser = GoTime(text: text, rest: Array(text.utf8)[...])
        _ = try parser.parse()
    }

    /// Go also reads a decimal comma, any number of decimals, an hour of one digit, and an offset of up to 24:60. This
    /// rewrites such a time as RFC 3339, and returns any other text as it is.
    static func normalized(_ text: String) -> String {
        guard Instant(rfc3339: text) == nil else { return text }
        var parser = GoTime(text: text, rest: Array(text.utf8)[...])
        guard let time = try? parser.parse(), let midnight = Instant(rfc3339: "\(text.prefix(10))T00:00:00Z") else {
            return text
        }
        // The real server treats `Z` differently from an offset of zero.
        return String((midnight + time).rfc3339().dropLast()) + (text.hasSuffix("Z") ? "Z" : "+00:00")
    }

    /// Returns the time since the start of the text's date in UTC.
    private mutating func parse() throws(Problem) -> Span {
        let year = try number("2006", then: "-")
        let month = try number("01", ("month", 1...12), then: "-")
        let day = try number("02", then: "T")
        let hour = try number("15", ("hour", 0...23), then: ":")
        let minute = try number("04", ("minute", 0...59), then: ":")
        let second = try number("05", ("second", 0...59))
        var milliseconds = 0
        if let mark = rest.first, ".,".utf8.contains(mark), rest.dropFirst().first.map(Self.isDigit) == true {
            let digits = rest.dropFirst().prefix(while: Self.isDigit)
            milliseconds = Self.value((Array(digits) + Array("00".utf8)).prefix(3)) ?? 0
            rest = rest.dropFirst(digits.count + 1)
        }
        let minutes = hour * 60 + minute - (try offsetMinutes())
        guard rest.isEmpty else { throw failure(": extra text: \(quotedRest)") }
        guard CivilDate(year: 2000 + year % 400, month: month, day: day) != nil else { throw outOfRange("day") }
        return Span(milliseconds: Int64((minutes * 60 + second) * 1000 + milliseconds))
    }

    /// Reads as many digits as Go's layout `element` has. Only the hour may be shorter.
    private mutating func number(
        _ element: String, _ limit: (String, ClosedRange<Int>)? = nil, then separator: String = ""
    ) throws(Problem) -> Int {
        let digits = rest.prefix(element.utf8.count).prefix(while: Self.isDigit)
        guard digits.count == element.utf8.count || element == "15", let value = Self.value(digits) else {
            throw mismatch(element)
        }
        if let (name, range) = limit, !range.contains(value) { throw outOfRange(name) }
        rest = rest.dropFirst(digits.count)
        guard rest.starts(with: separator.utf8) else { throw mismatch(separator) }
        rest = rest.dropFirst(separator.utf8.count)
        return value
    }

    private mutating func offsetMinutes() throws(Problem) -> Int {
        if rest.first == UInt8(ascii: "Z") {
            rest = rest.dropFirst()
            return 0
        }
        let bytes = Array(rest.prefix(6))
        guard bytes.count == 6, "+-".utf8.contains(bytes[0]), bytes[3] == UInt8(ascii: ":"),
            let hours = Self.value(bytes[1...2]), let minutes = Self.value(bytes[4...5])
        else { throw mismatch("Z07:00") }
        guard minutes <= 60 else { throw outOfRange("time zone offset minute") }
        guard hours <= 24 else { throw outOfRange("time zone offset hour") }
        rest = rest.dropFirst(6)
        return (hours * 60 + minutes) * (bytes[0] == UInt8(ascii: "-") ? -1 : 1)
    }

    private static func isDigit(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "0") < 10 }

    private static func value(_ digits: ArraySlice<UInt8>) -> Int? {
        digits.allSatisfy(isDigit) ? Int(String(decoding: digits, as: UTF8.self)) : nil
    }

    private var quotedRest: String { "\"\(String(decoding: rest, as: UTF8.self))\"" }

    private func mismatch(_ element: String) -> Problem {
        failure(" as \"2006-01-02T15:04:05Z07:00\": cannot parse \(quotedRest) as \"\(element)\"")
    }

    private func outOfRange(_ name: String) -> Problem { failure(": \(name) out of range") }

    private func failure(_ detail: String) -> Problem { Problem(422, "parsing time \"\(text)\"\(detail)") }
}
