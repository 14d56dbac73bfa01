import ContractReport

/// Rows of text in aligned columns. On a terminal, the widest columns shrink until the table fits.
struct Table {
    struct Cell {
        let text: String
        let colour: Colour?
        /// Whether text that does not fit is cut off instead of wrapped.
        let isCut: Bool

        init(_ text: String, colour: Colour? = nil, isCut: Bool = false) {
            (self.text, self.colour, self.isCut) = (text, colour, isCut)
        }
    }

    private static let gap = "  "
    private static let narrowestColumn = 4

    /// Every row must have the same number of cells.
    var rows: [[Cell]]

    init(header: [String]) { rows = [header.map { Cell($0, colour: .bold) }] }

    init(rows: [[String]]) { self.rows = rows.map { $0.map { Cell($0) } } }

    /// Makes a row of two cells for each line. The title appears only in the first row.
    static func rows(_ title: String, _ lines: [String]) -> [[String]] {
        lines.enumerated().map { [$0.offset == 0 ? title : "", $0.element] }
    }

    func lines(on terminal: Terminal? = .current) -> [String] {
        let widths = widths(within: terminal?.width ?? .max)
        return rows.flatMap { Self.lines(of: $0, widths) }
    }

    private func widths(within limit: Int) -> [Int] {
        var widths = (rows.first ?? []).indices.map { column in
            min(limit, rows.map { $0[column].text.columns }.max() ?? 0)
        }
        while widths.reduce(0, +) + Self.gap.count * (widths.count - 1) > limit,
            let widest = widths.indices.max(by: { widths[$0] < widths[$1] }), widths[widest] > Self.narrowestColumn
        {
            widths[widest] -= 1
        }
        return widths
    }

    private static func lines(of row: [Cell], _ widths: [Int]) -> [String] {
        let texts = zip(row, widths).map { cell, width in
            cell.isCut ? [Terminal.cut(cell.text, to: width)] : Terminal.wrapped(cell.text, to: width)
        }
        return (0..<(texts.map(\.count).max() ?? 0)).map { number in
            var line = ""
            var padding = ""
            for (column, cell) in row.enumerated() {
                let text = number < texts[column].count ? texts[column][number] : ""
                if !text.isEmpty { (line, padding) = (line + padding + (cell.colour?(text) ?? text), "") }
                padding += String(repeating: " ", count: max(0, widths[column] - text.columns)) + gap
            }
            return line
        }
    }
}
