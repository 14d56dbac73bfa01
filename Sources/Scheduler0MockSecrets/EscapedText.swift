/// A part of a text with its escapes decoded. An edit of it can be applied to the original, which is never encoded anew.
struct EscapedText {
    enum Escaping {
        /// As in JSON, YAML, Python and properties files.
        case backslash
        case percent
        /// Percent-encoding in which `+` is a space.
        case form

        var mark: UInt8 { self == .backslash ? UInt8(ascii: "\\") : UInt8(ascii: "%") }
    }

    private(set) var bytes: [UInt8] = []
    /// Where each byte, and the end, are in the original.
    private var places: [Int] = []
    private let escaping: Escaping

    /// Nil if the text has no escape. An invalid one stays as it is.
    init?(_ original: ArraySlice<UInt8>, _ escaping: Escaping) {
        self.escaping = escaping
        let mark = escaping.mark
        let range = original.indices
        guard original.contains(mark) else { return nil }
        var place = range.lowerBound
        while place < range.upperBound {
            if original[place] == mark, let escape = decoded(original[place + 1..<range.upperBound]) {
                bytes += escape.bytes
                places += repeatElement(place, count: escape.bytes.count)
                place += 1 + escape.length
            } else {
                bytes.append(escaping == .form && original[place].isOne(of: "+") ? 0x20 : original[place])
                places.append(place)
                place += 1
            }
        }
        guard bytes.count < original.count else { return nil }
        places.append(range.upperBound)
    }

    func inOriginal(_ edit: TextEdit) -> TextEdit {
        let text = edit.text.flatMap { byte -> [UInt8] in
            if byte.isOne(of: "\n") { return Array((escaping == .backslash ? "\\n" : "%0a").utf8) }
            guard byte.isOne(of: "\"\\") else { return [byte] }
            return escaping == .backslash ? [escaping.mark, byte] : Array("%\(String(byte, radix: 16))".utf8)
        }
        return TextEdit(range: places[edit.range.lowerBound]..<places[edit.range.upperBound], text: text)
    }

    /// - Parameter rest: What follows the backslash or the percent sign.
    private func decoded(_ rest: ArraySlice<UInt8>) -> (bytes: [UInt8], length: Int)? {
        if escaping != .backslash { return Self.hexadecimal(rest, count: 2).map { ([UInt8($0)], 2) } }
        guard let letter = rest.first else { return nil }
        if letter.isOne(of: "\"'\\/:=#! ") { return ([letter], 1) }
        if letter.isOne(of: "\r\n") { return ([], rest.prefix(while: \.isBlank).count) }
        if let pair = zip("bfnrt".utf8, [8, 12, 10, 13, 9] as [UInt8]).first(where: { $0.0 == letter }) {
            return ([pair.1], 1)
        }
        guard letter == UInt8(ascii: "u"), let unit = Self.hexadecimal(rest.dropFirst(), count: 4) else { return nil }
        var units = [unit]
        if UTF16.isLeadSurrogate(unit), rest.dropFirst(5).starts(with: "\\u".utf8),
            let trail = Self.hexadecimal(rest.dropFirst(7), count: 4)
        {
            units.append(trail)
        }
        return (Array(String(decoding: units, as: UTF16.self).utf8), 6 * units.count - 1)
    }

    private static func hexadecimal(_ text: ArraySlice<UInt8>, count: Int) -> UInt16? {
        let digits = text.prefix(count)
        guard digits.count == count, digits.allSatisfy(\.isLetterOrDigit) else { return nil }
        return UInt16(String(decoding: digits, as: UTF8.self), radix: 16)
    }
}
