import UserInput

/// A string as one word of a POSIX shell, with no control characters in the written form.
struct ShellWord {
    /// A run of one character that is made by a command instead.
    private static let fillerLength = 64
    private static let lineLength = 110

    private enum Piece {
        case text(String)
        case filler(Unicode.Scalar, count: Int)
    }

    private let pieces: [Piece]
    /// Whether the pieces hold escapes for `printf %b`. Bash's `$'…'` is not used: dash ends it at an escaped quote.
    private let isEscaped: Bool

    init(_ original: String) {
        isEscaped = original.unicodeScalars.contains(where: PlainText.isUnprintable)
        let text = isEscaped ? original.unicodeScalars.map(Self.printfEscape).joined() : original
        var pieces: [Piece] = []
        var plain = ""
        var rest = Substring(text).unicodeScalars
        while let first = rest.first {
            let run = rest.prefix { $0 == first }
            rest = rest[run.endIndex...]
            guard run.count >= Self.fillerLength, first.isASCII, Character(first).isLetter || Character(first).isNumber
            else {
                plain.unicodeScalars.append(contentsOf: run)
                continue
            }
            if !plain.isEmpty { pieces.append(.text(plain)) }
            plain = ""
            pieces.append(.filler(first, count: run.count))
        }
        if !plain.isEmpty || pieces.isEmpty { pieces.append(.text(plain)) }
        self.pieces = pieces
    }

    /// The word. A shell drops line feeds at its end; ``printed`` keeps them.
    var text: String { isEscaped ? "\"$(\(printed))\"" : literal }

    /// Broken by `\` where it is long.
    private var literal: String {
        var text = ""
        var used = 0
        for part in pieces.flatMap(Self.parts) {
            if used > 0, used + part.count > Self.lineLength {
                text += "\\\n"
                used = 0
            }
            text += part
            used += part.count
        }
        return text
    }

    private static func parts(_ piece: Piece) -> [String] {
        switch piece {
        case .text(let text): chunks(of: text).map(quoted)
        case .filler(let character, let count): ["\"$(\(command(character, count)))\""]
        }
    }

    /// A command that prints the text, however long.
    var printed: String {
        if isEscaped { return "printf %b \(literal)" }
        let commands = pieces.map { piece -> String in
            switch piece {
            case .text(let text): "printf %s \(ShellWord(text).text)"
            case .filler(let character, let count): Self.command(character, count)
            }
        }
        return "{ \(commands.joined(separator: "; ")); }"
    }

    private static func command(_ character: Unicode.Scalar, _ count: Int) -> String {
        "head -c \(count) /dev/zero | tr '\\0' \(character)"
    }

    private static func chunks(of text: String) -> [String] {
        guard text.count > lineLength else { return [text] }
        var chunks: [String] = []
        var rest = Substring(text)
        while !rest.isEmpty {
            chunks.append(String(rest.prefix(lineLength - 10)))
            rest = rest.dropFirst(lineLength - 10)
        }
        return chunks
    }

    /// The arguments of a command in lines, each but the last ending in `\`.
    static func lines(_ arguments: [String]) -> String {
        var lines = [""]
        for argument in arguments {
            let last = lines[lines.count - 1]
            if last.isEmpty {
                lines[lines.count - 1] = argument
            } else if last.count + argument.prefix(while: { $0 != "\n" }).count < lineLength {
                lines[lines.count - 1] += " " + argument
            } else {
                lines[lines.count - 1] += " \\"
                lines.append("  " + argument)
            }
        }
        return lines.joined(separator: "\n")
    }

    private static func quoted(_ text: String) -> String {
        // zsh expands a word that starts with =.
        let isPlain = !text.isEmpty && text.first != "=" && text.utf8.allSatisfy(isHarmless)
        return isPlain ? text : "'" + text.replacingScalars(["'": #"'\''"#]) + "'"
    }

    private static func printfEscape(_ scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "\\": #"\\"#
        case "\n": #"\n"#
        case "\t": #"\t"#
        case "\r": #"\r"#
        // An interactive bash may expand ! inside "$(…)".
        case _ where scalar == "!" || PlainText.isUnprintable(scalar):
            String(scalar).utf8.map { "\\0\(("00" + String($0, radix: 8)).suffix(3))" }.joined()
        default: String(scalar)
        }
    }

    private static func isHarmless(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "."), UInt8(ascii: "_"),
            UInt8(ascii: "/"), UInt8(ascii: ":"), UInt8(ascii: ","), UInt8(ascii: "@"), UInt8(ascii: "="):
            true
        default: false
        }
    }
}
