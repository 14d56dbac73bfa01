/// Text from a server made safe for a terminal or a log.
package enum PlainText {
    /// Whether the scalar is a control character, a bidirectional mark or an invisible character.
    static func isUnprintable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0..<0x20, 0x7f..<0xa0, 0x200b...0x200f, 0x2028...0x202e, 0x2060...0x2069, 0xfeff, 0xfff9...0xfffb: true
        default: false
        }
    }

    /// Escapes unprintable characters, including line breaks, so that the text cannot forge a line of output.
    package static func oneLine(_ text: String) -> String { escaped(text) { _ in true } }

    /// Escapes unprintable characters, but keeps line breaks and tabs.
    package static func block(_ text: String) -> String {
        escaped(text.replacing("\r\n", with: "\n")) { $0 != "\n" && $0 != "\t" }
    }

    private static func escaped(_ text: String, _ isEscaped: (Unicode.Scalar) -> Bool) -> String {
        guard text.unicodeScalars.contains(where: { isUnprintable($0) && isEscaped($0) }) else { return text }
        return text.unicodeScalars.map { scalar in
            isUnprintable(scalar) && isEscaped(scalar)
                ? "\\u{\(String(scalar.value, radix: 16))}" : String(scalar)
        }.joined()
    }

    /// Truncates the text to `limit` characters, including an ellipsis.
    package static func short(_ text: String, _ limit: Int) -> String {
        text.count > limit ? text.prefix(limit - 1) + "…" : text
    }

    /// Keeps the first `limit` items. If there are others, it appends `and 3 more`.
    package static func abridged(_ items: [String], to limit: Int) -> [String] {
        items.prefix(limit) + andMore(items.count - limit)
    }

    /// Joins the first `limit` items and counts the others, as in `a, b and 3 more`.
    package static func list(_ items: [String], limit: Int) -> String {
        ([items.prefix(limit).joined(separator: ", ")] + andMore(items.count - limit)).joined(separator: " ")
    }

    /// The line that ends a list from which `omitted` items were left out, or no line if there are none.
    package static func andMore(_ omitted: Int, indent: String = "", suffix: String = "") -> [String] {
        omitted > 0 ? ["\(indent)and \(omitted) more\(suffix)"] : []
    }

    /// Breaks lines that are longer than `width`.
    static func folded(_ text: String, at width: Int) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            var rest = line
            var pieces: [Substring] = []
            while rest.count > width {
                pieces.append(rest.prefix(width))
                rest = rest.dropFirst(width)
            }
            return (pieces + [rest]).joined(separator: "\n")
        }.joined(separator: "\n")
    }

    static func indented(_ text: String, by prefix: String) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).map { prefix + $0 }.joined(separator: "\n")
    }

    /// Aligns cells in columns two spaces apart. The last column is not padded.
    package static func table(_ rows: [[String]]) -> [String] {
        let columns = rows.map(\.count).max() ?? 0
        let widths = (0..<columns).map { column in rows.map { $0.count > column ? $0[column].columns : 0 }.max() ?? 0 }
        return rows.map { row in
            let cells = zip(row, widths).dropLast(columns > row.count ? 0 : 1).map { cell, width in
                cell + String(repeating: " ", count: width - cell.columns + 2)
            }
            return columns > row.count ? cells.joined() : cells.joined() + (row.last ?? "")
        }
    }

    /// `1 contract violation`, `2 contract violations`.
    package static func count(_ number: Int, _ one: String, _ many: String) -> String {
        "\(number) \(number == 1 ? one : many)"
    }

    /// Formats a number with a fixed number of decimal places, rounding down.
    static func decimal(_ number: Double, places: Int = 1) -> String {
        let scale = repeatElement(10, count: places).reduce(1, *)
        guard let whole = Int(exactly: (number * Double(scale)).rounded(.down)) else { return "\(number)" }
        return "\(whole / scale).\(String(scale + abs(whole % scale)).dropFirst())"
    }
}
