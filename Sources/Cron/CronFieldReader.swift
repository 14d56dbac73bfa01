/// Parses one field of a spec, which is a comma-separated list of `*`, `?`, numbers, names, ranges and steps.
struct CronFieldReader {
    let field: CronField
    let usesLibrarySyntax: Bool

    /// The values that a field matches. Bit n of `bits` is set if the value n matches.
    struct Values {
        var bits: UInt64 = 0
        /// Whether an item is `*` or `?`, with or without a step.
        var isStar = false
    }

    func values(of text: Substring) throws(CronError) -> Values {
        var values = Values()
        for item in text.parts(separatedBy: ",") {
            if item.isEmpty, usesLibrarySyntax { continue }
            guard !item.isEmpty else {
                throw error(text, "an item of the list is empty", "leave out the extra comma")
            }
            try add(item, to: &values)
        }
        return values
    }

    private func add(_ item: Substring, to values: inout Values) throws(CronError) {
        let parts = item.parts(separatedBy: "/", maximum: 2)
        let step = parts.count == 2 ? try self.step(parts[1], in: item) : 1
        // The real server's cron library ignores the end of a range that begins with a star.
        let start = usesLibrarySyntax ? parts[0].parts(separatedBy: "-")[0] : parts[0]
        let isStar = start == "*" || start == "?"
        var range = field.range
        if !isStar { range = try self.range(parts[0], hasStep: parts.count == 2, in: item) }
        for value in stride(from: range.lowerBound, through: range.upperBound, by: step) {
            values.bits |= 1 << UInt64(value)
        }
        values.isStar = values.isStar || isStar
    }

    /// Parses a value or a range, such as `5`, `1-5` or `MON-FRI`. A single value with a step, as in `5/10`, starts a
    /// range that ends at the field's maximum.
    private func range(_ text: Substring, hasStep: Bool, in item: Substring) throws(CronError) -> ClosedRange<Int> {
        let ends = text.parts(separatedBy: "-")
        guard ends.count <= 2 else { throw error(item, "a range has only one hyphen", "write it as 1-5") }
        let first = try value(ends[0], in: item)
        guard ends.count == 2 else { return first...(hasStep ? field.range.upperBound : first) }
        let last = try value(ends[1], in: item)
        guard first <= last else {
            let both = "\(Self.text(first, field.range.upperBound)),\(Self.text(field.range.lowerBound, last))"
            throw error(item, "the range starts after its end", "split it into two ranges: \(both)")
        }
        return first...last
    }

    private static func text(_ first: Int, _ last: Int) -> String { first == last ? "\(first)" : "\(first)-\(last)" }

    private func value(_ text: Substring, in item: Substring) throws(CronError) -> Int {
        if let index = field.names.firstIndex(where: { $0.caseInsensitiveEquals(text) }) {
            return field.range.lowerBound + index
        }
        guard let number = number(text) else {
            let reason = text.isEmpty ? "a number is missing" : "\"\(CronError.excerpt(text))\" is not a number"
            let isWord = text.utf8.first.map { $0 >= UInt8(ascii: "A") } ?? false
            throw error(item, isWord && !field.names.isEmpty ? reason + " or a name" : reason, allowed)
        }
        guard number <= field.range.upperBound else {
            throw error(item, "\(CronError.excerpt(text)) is above \(field.range.upperBound)", allowed)
        }
        guard number >= field.range.lowerBound else {
            throw error(item, "\(CronError.excerpt(text)) is below \(field.range.lowerBound)", allowed)
        }
        return number
    }

    private func step(_ text: Substring, in item: Substring) throws(CronError) -> Int {
        guard let step = number(text) else {
            throw error(
                item, text.isEmpty ? "the step is missing" : "the step \"\(CronError.excerpt(text))\" is not a number",
                "a step is a number, as in */5")
        }
        guard step > 0 else { throw error(item, "the step is 0", "it must be at least 1") }
        if usesLibrarySyntax, Int(text) != nil { return min(step, Self.maximumStep) }
        guard step <= Self.maximumStep else {
            throw error(
                item, "the step \(CronError.excerpt(text)) is too large", "a step is at most \(Self.maximumStep)")
        }
        return step
    }

    /// Parses a string of digits. A number that overflows becomes `Int.max`, so that it is reported as too large.
    private func number(_ text: Substring) -> Int? {
        let text = usesLibrarySyntax && text.first == "+" ? text.dropFirst() : text
        guard !text.isEmpty, text.utf8.allSatisfy({ $0 &- UInt8(ascii: "0") < 10 }) else { return nil }
        return Int(text) ?? .max
    }

    private func error(_ found: Substring, _ reason: String, _ hint: String) -> CronError {
        CronError(field: field, found: found, reason: reason, hint: hint)
    }

    private var allowed: String { "expected \(field.allowed)" }

    /// This is far above any field's range. As in other cron implementations, a step may exceed the range, and then
    /// only the first value matches.
    private static let maximumStep = 1_000_000
}

extension String {
    /// Whether two ASCII strings are equal, ignoring case.
    fileprivate func caseInsensitiveEquals(_ other: Substring) -> Bool {
        utf8.count == other.utf8.count && zip(utf8, other.utf8).allSatisfy { $0 | 0x20 == $1 | 0x20 }
    }
}

extension Substring {
    /// Splits the string and keeps empty parts. It splits bytes, which is several times faster than characters.
    fileprivate func parts(separatedBy separator: Unicode.Scalar, maximum: Int = .max) -> [Substring] {
        utf8.split(
            separator: UInt8(ascii: separator), maxSplits: maximum - 1, omittingEmptySubsequences: false
        ).map(Substring.init)
    }
}
