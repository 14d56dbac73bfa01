/// A scanner for short ASCII strings. A method that fails to match consumes nothing.
package struct TextReader {
    private let bytes: [UInt8]
    package private(set) var position = 0

    /// Returns nil if the string is too long to be a date or a duration, which bounds the cost of parsing.
    package init?(_ text: String, maximumByteCount: Int = 128) {
        guard text.utf8.count <= maximumByteCount else { return nil }
        bytes = Array(text.utf8)
    }

    package var isAtEnd: Bool { position == bytes.count }

    /// The next byte, or 0 at the end.
    package var next: UInt8 { position < bytes.count ? bytes[position] : 0 }

    package mutating func take(_ byte: UInt8) -> Bool {
        guard position < bytes.count, bytes[position] == byte else { return false }
        position += 1
        return true
    }

    package mutating func take(oneOf first: UInt8, _ second: UInt8) -> Bool { take(first) || take(second) }

    /// Parses a number of exactly `count` digits.
    package mutating func number(digits count: Int) -> Int? {
        guard position + count <= bytes.count else { return nil }
        var value = 0
        for index in position..<(position + count) {
            let digit = bytes[index] &- UInt8(ascii: "0")
            guard digit < 10 else { return nil }
            value = value * 10 + Int(digit)
        }
        position += count
        return value
    }

    /// Parses a run of digits. Returns nil if there is none, or if the number overflows `Int64`.
    package mutating func number() -> Int64? {
        let start = position
        var value: Int64 = 0
        while position < bytes.count, bytes[position] &- UInt8(ascii: "0") < 10 {
            let (tenfold, isTooLarge) = value.multipliedReportingOverflow(by: 10)
            let (sum, isOverflow) = tenfold.addingReportingOverflow(Int64(bytes[position] &- UInt8(ascii: "0")))
            guard !isTooLarge, !isOverflow else {
                position = start
                return nil
            }
            value = sum
            position += 1
        }
        return position > start ? value : nil
    }

    /// Parses the digits after a decimal point as billionths. Returns nil unless there are 1 to 9 of them.
    package mutating func billionths() -> Int64? {
        let start = position
        var value: Int64 = 0
        while position < bytes.count, bytes[position] &- UInt8(ascii: "0") < 10 {
            guard position - start < 9 else {
                position = start
                return nil
            }
            value = value * 10 + Int64(bytes[position] &- UInt8(ascii: "0"))
            position += 1
        }
        guard position > start else { return nil }
        for _ in (position - start)..<9 { value *= 10 }
        return value
    }
}
