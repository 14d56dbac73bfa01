/// Detects prompts that are source code or shell commands.
enum CodeSigns {
    static func found(in reader: Reader) -> Bool {
        let tokens = reader.tokens
        let marks = tokens.indices.lazy.filter { reader.isMark($0, "{}=<>[]|\\^*") }.count
        if marks >= 3 { return true }
        if marks >= 1, reader.isMark(tokens.count - 1, ";)") || reader.isWord(0, openers) { return true }
        if reader.isWord(0, shells), tokens.count > 1 { return true }
        if reader.isWord(0, openers), reader.isMark(1, "(") || reader.isMark(2, "(") { return true }
        // "console.log(", "os.system("
        return tokens.indices.dropFirst().contains { index in
            reader.isMark(index, "(") && !tokens[index].isSpaced && tokens[index - 1].kind == .opaque
        }
    }

    private static let openers = WordSet(
        "select insert update delete def const var let func function class import return print printf println while if for echo"
    )
    private static let shells = WordSet("sudo curl npm kubectl docker def const var printf println")
}
