/// Secrets that their syntax gives away, although no field names them. A function that returns a place returns the one
/// at which the scan goes on, or nil if the word begins no such secret.
extension SecretFinder {
    /// The segments after which the mock's own URLs have a name or an ID that a reader needs.
    private static let ownSegments = ["/worlds/", "/__sink/", "/async-tasks/", "/scheduler/jobs/"]

    private static let hookSegments = ["/hooks/", "/webhooks/", "/services/"]

    /// Takes a JWT, or a key with a well-known prefix.
    mutating func takeKey(_ word: Range<Int>) {
        guard SecretShape.isKey(text[word]) else { return }
        // A sentence may end after it, and a stand-in ends in asterisks.
        let end = text.skipping(from: word.upperBound) { $0.isOne(of: "*") }
        offer(word.lowerBound..<text.skippingBack(from: end) { $0.isOne(of: ".") }, .text)
    }

    /// Takes the tokens in the path that follows a place in a URL, and a session's ID after a semicolon.
    mutating func takeTokens(inURLFrom start: Int) {
        guard start >= endOfPath else { return }
        endOfPath = text.skipping(from: start) { !$0.isBlank && !$0.isOne(of: "?#\"'\\<>,)") }
        let path = ScannedText(text, start..<endOfPath)
        var separator = path.skipping(from: start) { !$0.isOne(of: "/") }
        var isInHook = false
        while separator < path.end {
            let first = separator + 1
            separator = path.skipping(from: first) { !$0.isOne(of: "/;=") }
            let segment = first..<max(first, path.skippingBack(from: separator) { $0.isOne(of: ".:") })
            func follows(_ word: String) -> Bool {
                first - word.utf8.count >= start && path.string(first - word.utf8.count..<first).lowercased() == word
            }
            let isSession = path[first - 1].isOne(of: "=") && (follows("sessionid=") || follows("sessid="))
            isInHook = isInHook || Self.hookSegments.contains(where: follows)
            let isToken = SecretShape.isToken(path[segment]) || isInHook && SecretShape.isTokenOfHook(path[segment])
            if isSession || isToken && !Self.ownSegments.contains(where: follows) { offer(segment, .segment) }
        }
    }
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
