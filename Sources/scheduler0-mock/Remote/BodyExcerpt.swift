import ContractReport
import WireJSON

/// Shortens a receiver's response for a terminal.
enum BodyExcerpt {
    private static let pageCharacters = 300
    private static let reasonCharacters = 160
    /// A body of up to this many rows is printed whole.
    private static let maximumRows = 40
    private static let startRows = 4
    private static let entities = [
        ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#34;", "\""), ("&#x27;", "'"), ("&#39;", "'"),
        ("&nbsp;", " "),
        ("&amp;", "&"),
    ]

    /// Returns nil if the body is short enough as it is.
    static func lines(of body: String, width: Int) -> [String]? {
        let lines = PlainText.block(body).split(separator: "\n", omittingEmptySubsequences: false)
        let wrapped = lines.map { Terminal.wrapped(String($0), to: width) }
        guard wrapped.joined().count > maximumRows else { return nil }
        guard let page = Page(body) else {
            return excerpt(of: wrapped, exceptionsAt: PythonTraceback.exceptionIndices(in: lines))
        }
        var parts = PlainText.short(page.summary, pageCharacters).split(separator: "\n").map(String.init)
        if let exception = page.exceptions.last,
            !parts.contains(where: { $0.contains(exception) || exception.hasSuffix($0) })
        {
            parts.append(PlainText.short(exception, pageCharacters))
        }
        return parts.flatMap { Terminal.wrapped(PlainText.oneLine($0), to: width) }
    }

    /// An HTML page's title, and on a second line its visible text. It is nil for any other body.
    static func text(ofPage body: String) -> String? { Page(body)?.summary }

    /// One short line on why a receiver has refused a webhook: its exception, or else the start of its response.
    static func reason(in body: JSON) -> String? {
        guard !body.isNull else { return nil }
        let whole = body.stringValue ?? body.text
        let words = (exceptions(in: body).last ?? text(ofPage: whole) ?? whole).split(whereSeparator: \.isWhitespace)
        return words.isEmpty ? nil : PlainText.oneLine(PlainText.short(words.joined(separator: " "), reasonCharacters))
    }

    /// The exceptions of the Python tracebacks in plain text, in an HTML page or in the strings of JSON.
    static func exceptions(in body: JSON) -> [String] {
        if let page = body.stringValue.flatMap(Page.init) { return page.exceptions }
        var (pending, text) = ([body], "")
        while let value = pending.popLast() {
            if let string = value.stringValue { text += string + "\n" }
            pending += (value.arrayValue ?? value.objectValue?.map(\.value) ?? []).reversed()
        }
        return PythonTraceback.exceptions(in: text)
    }

    /// The first and the last rows, because most languages print an error first and Python prints it last. Each exception
    /// keeps a row, and a long last one keeps its start.
    private static func excerpt(of lines: [[String]], exceptionsAt exceptions: [Int]) -> [String] {
        let rows = Array(lines.joined())
        let filled = rows.indices.filter { !rows[$0].allSatisfy(\.isWhitespace) }
        let starts = exceptions.map { lines[..<$0].joined().count }
        let lastException = filled.drop { $0 < starts.last ?? rows.count }
        var kept = Set(filled.prefix(startRows) + starts + lastException.prefix(startRows))
        for row in filled.reversed() where kept.count < Terminal.maximumRows { kept.insert(row) }
        kept.formUnion(filled.prefix(Terminal.maximumRows))
        let shown = filled.indices.compactMap { index in
            kept.contains(filled[index]) ? rows[filled[index]] : kept.contains(filled[index - 1]) ? "…" : nil
        }
        // The first rows scroll off a small terminal, so an error among them is repeated.
        let errors =
            starts.isEmpty
            ? Array(filled.prefix(startRows)) : starts.filter(filled.prefix(Terminal.maximumRows).contains)
        guard !errors.isEmpty, kept.count > Terminal.maximumRows else { return shown }
        return shown + ["Repeated from above:"] + errors.map { rows[$0] }
    }

    private struct Page {
        let summary: String
        private let visible: String

        init?(_ body: String) {
            let start = body.drop(while: \.isWhitespace).prefix(1_000).lowercased()
            guard start.hasPrefix("<"), start.contains(/<(!doctype html|html)/) else { return nil }
            var (title, visible) = ("", "")
            var hiddenUntil: String?
            for piece in body.split(separator: "<") {
                let tag = piece.prefix { !$0.isWhitespace && $0 != ">" }.lowercased()
                if tag == hiddenUntil { hiddenUntil = nil }
                if hiddenUntil == nil, ["style", "script"].contains(tag) { hiddenUntil = "/\(tag)" }
                guard hiddenUntil == nil else { continue }
                let text = piece.drop { $0 != ">" }.dropFirst()
                if tag == "title", title.isEmpty { title = plain(text) } else { visible += " \(text)" }
            }
            let rest = plain(visible).trimmingPrefix("\(title) ")
            if title.isEmpty && rest.isEmpty { return nil }
            (summary, self.visible) = ("\(title)\n\(rest)", visible)
        }

        var exceptions: [String] { PythonTraceback.exceptions(in: unescaped(visible)) }
    }

    private static func plain(_ html: some StringProtocol) -> String {
        unescaped(html.split(whereSeparator: \.isWhitespace).prefix(pageCharacters).joined(separator: " "))
    }

    private static func unescaped(_ html: String) -> String { entities.reduce(html) { $0.replacing($1.0, with: $1.1) } }
}
