import ContractReport

/// Shortens a receiver's response for a terminal.
enum BodyExcerpt {
    private static let pageCharacters = 300
    /// A body of up to this many rows is printed whole.
    private static let maximumRows = 40
    private static let entities = [
        ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#34;", "\""), ("&#x27;", "'"), ("&#39;", "'"),
        ("&nbsp;", " "),
        ("&amp;", "&"),
    ]

    /// Returns nil if the body is short enough as it is.
    static func lines(of body: String, width: Int) -> [String]? {
        let lines = PlainText.block(body).split(separator: "\n", omittingEmptySubsequences: false)
        let rows = lines.flatMap { Terminal.wrapped(String($0), to: width) }
        guard rows.count > maximumRows else { return nil }
        guard let text = text(ofPage: body) else {
            return Array(rows.drop(while: \.isEmpty).prefix(Terminal.maximumRows))
        }
        return PlainText.short(text, pageCharacters).split(separator: "\n").flatMap {
            Terminal.wrapped(PlainText.oneLine(String($0)), to: width)
        }
    }

    /// An HTML page's title, and on a second line its visible text. It is nil for any other body.
    static func text(ofPage body: String) -> String? {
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
        return title.isEmpty && rest.isEmpty ? nil : "\(title)\n\(rest)"
    }

    private static func plain(_ html: some StringProtocol) -> String {
        let words = html.split(whereSeparator: \.isWhitespace).prefix(pageCharacters).joined(separator: " ")
        return entities.reduce(words) { $0.replacing($1.0, with: $1.1) }
    }
}
