extension PlainText {
    /// GitHub Actions, Azure Pipelines and TeamCity treat these as commands anywhere in a log line.
    private static let logCommands = ["##[", "##vso[", "##teamcity["]
    private static let colours = [0, 1, 2, 31, 32, 33].map { "\u{1b}[\($0)m" }

    /// Text that neither a terminal nor a CI system takes for a command. Line breaks and tabs stay.
    ///
    /// Escapes are written as in JSON (`\u001b`), so a JSON document keeps its meaning.
    package static func printable(_ text: String, keepingColours: Bool = false) -> String {
        var result = ""
        var rest = text.unicodeScalars[...]
        var isLineStart = true
        func comes(_ word: String) -> Bool { rest.starts(with: word.unicodeScalars) }
        while let scalar = rest.first {
            let isEscaped =
                switch scalar {
                case "\n", "\t": false
                case ":": isLineStart && isWorkflowCommand(rest.prefix { $0 != "\n" })
                case "#": logCommands.contains(where: comes)
                case "\u{1b}": !(keepingColours && colours.contains(where: comes))
                default: isUnprintable(scalar)
                }
            if isEscaped {
                result += "\\u" + ("000" + String(scalar.value, radix: 16)).suffix(4)
            } else {
                result.unicodeScalars.append(scalar)
            }
            isLineStart = scalar == "\n" || isLineStart && scalar.properties.isWhitespace
            rest = rest.dropFirst()
        }
        return result
    }

    /// Matches a GitHub Actions command such as `::error::text` or `::add-mask::text`, but not the address `::1`.
    private static func isWorkflowCommand(_ line: Substring.UnicodeScalarView) -> Bool {
        line.starts(with: "::".unicodeScalars) && line.dropFirst(2).firstRange(of: "::".unicodeScalars) != nil
    }
}
