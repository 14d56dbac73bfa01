/// Secrets that their syntax gives away, although no field names them. A function that returns a place returns the one
/// at which the scan goes on, or nil if the word begins no such secret.
extension SecretFinder {
    /// Takes what is between `-----BEGIN RSA PRIVATE KEY-----` and its end.
    mutating func takePrivateKey(after word: Range<Int>) -> Int? {
        guard text.has("-----BEGIN", at: word.lowerBound) else { return nil }
        let label = word.upperBound..<text.skipping(from: word.upperBound) { $0.isCapital || $0.isSpace }
        guard text[label].firstRange(of: "PRIVATE KEY".utf8) != nil else { return nil }
        let start = text.skipping(from: label.upperBound) { $0.isOne(of: "-") }
        let end = text.place(from: start) { text.has("-----END", at: $0) }
        takeSecret(start..<end, .secret)
        return end
    }

    /// Takes the login after curl's `-u` or `--user`. To other programs, `-u a:b` is a user and a group.
    mutating func takeCurlLogin(after word: Range<Int>) -> Int? {
        let option = text.string(word)
        let isShort = option.hasSuffix("u") && !option.hasPrefix("--")
        guard hasSeenCurl, isShort || option.hasSuffix("-user") else { return nil }
        let start = text.skipping(from: word.upperBound) { $0.isSpace || $0.isOne(of: "=") }
        guard start >= endOfShellWord else { return nil }
        endOfShellWord = text.endOfShellWord(from: start)
        let login = start..<endOfShellWord
        let isQuoted = text[start].isQuote && text[endOfShellWord - 1] == text[start]
        takeSecret(isQuoted ? login.dropFirst().dropLast() : login, .login)
        return start
    }

    /// Takes the password in `app:password@tcp(db)/name`, as Go's MySQL driver writes an address.
    mutating func takeDriverPassword(before atSign: Int) {
        guard text.has("@tcp(", at: atSign) || text.has("@unix(", at: atSign) else { return }
        let login = ScannedText(text, max(text.start, endOfDriverLogin)..<atSign)
        let colon = login.skipping(from: login.skippingBack(from: atSign) { !$0.isBlank }) { !$0.isOne(of: ":") }
        if colon < atSign, !text.has("://", at: colon) { takeSecret(colon + 1..<atSign, .secret) }
        endOfDriverLogin = atSign
    }
}
