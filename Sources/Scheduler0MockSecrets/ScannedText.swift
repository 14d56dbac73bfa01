/// The bytes in which secrets are looked for. A place is an index of them, and may be their end.
struct ScannedText {
    private let bytes: [UInt8]
    let start: Int
    let end: Int

    init(_ bytes: [UInt8]) { (self.bytes, start, end) = (bytes, 0, bytes.count) }

    /// A part of another text, with the same places.
    init(_ whole: ScannedText, _ part: Range<Int>) {
        (bytes, start, end) = (whole.bytes, part.lowerBound, part.upperBound)
    }

    var whole: Range<Int> { start..<end }

    /// Outside the text this is a line break, so that its first and last lines are no special case.
    subscript(place: Int) -> UInt8 { place >= start && place < end ? bytes[place] : 0x0A }
    subscript(range: Range<Int>) -> ArraySlice<UInt8> { bytes[range] }

    func string(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

    func has(_ word: String, at place: Int) -> Bool { bytes[min(place, end)..<end].starts(with: word.utf8) }

    /// The first place that meets a condition, or the end.
    func place(from first: Int, where isMet: (Int) -> Bool) -> Int {
        var place = min(first, end)
        while place < end, !isMet(place) { place += 1 }
        return place
    }

    func skipping(from first: Int, while belongs: (UInt8) -> Bool) -> Int {
        place(from: first) { !belongs(bytes[$0]) }
    }

    /// The start of the run of such bytes that ends before a place.
    func skippingBack(from last: Int, while belongs: (UInt8) -> Bool) -> Int {
        var place = last
        while place > start, belongs(bytes[place - 1]) { place -= 1 }
        return place
    }

    func lineEnd(from place: Int) -> Int { skipping(from: place) { !$0.isLineBreak } }

    /// Where a line's content begins, after its indentation and the dashes of YAML's lists.
    func content(ofLine line: Int) -> Int {
        place(from: line) { !self[$0].isSpace && !(self[$0].isOne(of: "-") && self[$0 + 1].isBlank) }
    }

    /// The next quote like the one at `opening` that no backslash escapes, or the end.
    func closingQuote(of opening: Int) -> Int {
        let quote = bytes[opening]
        var place = opening + 1
        while place < end, bytes[place] != quote { place += bytes[place] == UInt8(ascii: "\\") ? 2 : 1 }
        return min(place, end)
    }

    /// How far the text is JSON: to its end, even if it is cut short, or to the element in which something else
    /// appears. Only there is it certain that a quote begins or ends a string.
    var endOfJSON: Int {
        var place = skipping(from: start, while: \.isBlank)
        var element = start
        if self[place].isOne(of: "\""), closingQuote(of: place) == end - 1 { return end }
        guard self[place].isOne(of: "{[") else { return start }
        while place < end {
            let byte = bytes[place]
            if byte.isOne(of: "\"") {
                place = closingQuote(of: place) + 1
                guard self[skipping(from: place, while: \.isBlank)].isOne(of: ",:]}\n") else { return element }
            } else if byte.isBlank || byte.isOne(of: "{}[],:") {
                if byte.isOne(of: "{[,") { element = place }
                place += 1
            } else {
                let token = place..<skipping(from: place) { !$0.isBlank && !$0.isOne(of: ",]}") }
                let isLast = self[skipping(from: token.upperBound, while: \.isBlank)].isOne(of: ",]}\n")
                guard isLast, isNumber(token) || isKeyword(token) else { return element }
                place = token.upperBound
            }
        }
        return end
    }

    func isNumber(_ range: Range<Int>) -> Bool { !self[range.lowerBound].isLetter && Double(string(range)) != nil }

    /// Whether this is null, true or false, in JSON or Python.
    func isKeyword(_ range: Range<Int>) -> Bool {
        range.count <= 5 && ["null", "true", "false", "None", "True", "False"].contains(string(range))
    }
}

extension UInt8 {
    var isDigit: Bool { self >= 0x30 && self <= 0x39 }
    var isLetter: Bool { self | 0x20 >= 0x61 && self | 0x20 <= 0x7a }
    var isCapital: Bool { self >= 0x41 && self <= 0x5a }
    var isLetterOrDigit: Bool { isLetter || isDigit }
    var isBlank: Bool { self <= 0x20 }
    var isLineBreak: Bool { self == 0x0A }
    /// A blank within a line.
    var isSpace: Bool { isBlank && !isLineBreak }
    var isQuote: Bool { self == 0x22 || self == 0x27 }

    func isOne(of characters: StaticString) -> Bool {
        // This runs several times for each byte of a log, and `contains` is many times slower in a debug build.
        var next = characters.utf8Start
        while next.pointee != 0 {
            if next.pointee == self { return true }
            next += 1
        }
        return false
    }
}
