/// Finds the exceptions in a text that has Python tracebacks.
enum PythonTraceback {
    /// The line after the last frame of each traceback, which is indented less than the frame. Of a long chain or group,
    /// it returns the first and the last three.
    static func exceptionIndices(in lines: [Substring]) -> [Int] {
        var frameMargin = 0
        let all = lines.indices.filter { index in
            let margin = lines[index].prefix(while: isMargin).count
            let text = lines[index].dropFirst(margin)
            if text.hasPrefix("File \"") { frameMargin = margin }
            guard margin < frameMargin, !text.isEmpty else { return false }
            frameMargin = 0
            return true
        }
        return Array(all.prefix(1) + all.dropFirst().suffix(3))
    }

    static func exceptions(in text: String) -> [String] {
        let lines = text.split(whereSeparator: \.isNewline)
        return exceptionIndices(in: lines).map {
            lines[$0].drop(while: isMargin).split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
    }

    private static func isMargin(_ character: Character) -> Bool { character == " " || character == "|" }
}
