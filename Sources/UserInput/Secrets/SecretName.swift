/// The one definition of a secret: what the name of a field, a header or a parameter says about its value.
///
/// Case and punctuation do not matter: `apiSecret`, `X-Secret-Key`, `openai_api_key`. `docs/secrets.md` has these lists.
package enum SecretName: Sendable {
    /// Nothing of the value may be shown.
    case secret
    /// The beginning may be shown, to tell one key from another.
    case key
    /// `user:password`.
    case login
    /// The value has no such name itself, but is inside an object or an array that has.
    case enclosed

    private static let parts = words("secret password passwd passphrase signature")
    private static let endings = words(
        """
        token pwd jwt hmac auth authorization cookie bearer privatekey accesskey signingkey encryptionkey authkey \
        subscriptionkey functionskey
        """)
    private static let keyEndings = words("apikey accesskeyid")
    private static let wholeNames = words("sig pass")
    /// Elsewhere these are ordinary names, such as an error's `code` or a cache's `key`.
    private static let queryEndings = words("key credential")
    /// A longer text is a sentence that mentions a secret, not its name.
    private static let longestName = 80

    /// Nil for an ordinary name.
    package init?(_ name: some Collection<UInt8>, isInQuery: Bool = false) {
        // The last part of `db.pass` or `db[pass]` is a name of its own.
        let name = Array(name), lastPart = name.lastIndex { $0.isOne(of: ".[+") }.map { name[$0...] }
        let found =
            Self(whole: name[...], isInQuery: isInQuery) ?? lastPart.flatMap { Self(whole: $0, isInQuery: false) }
        guard let found else { return nil }
        self = found
    }

    private init?(whole name: ArraySlice<UInt8>, isInQuery: Bool) {
        guard name.count <= Self.longestName else { return nil }
        let word = name.filter(\.isLetterOrDigit).map { $0 | 0x20 }
        func has(_ part: [UInt8], at start: Int) -> Bool {
            start >= 0 && word[start] == part[0] && word[start...].starts(with: part)
        }
        func ends(with ending: [UInt8]) -> Bool { has(ending, at: word.count - ending.count) }
        func contains(_ part: [UInt8]) -> Bool { word.indices.dropLast(part.count - 1).contains { has(part, at: $0) } }
        if word.elementsEqual("flaskauth".utf8) {
            self = .login
        } else if Self.parts.contains(where: contains) {
            self = .secret
        } else if Self.keyEndings.contains(where: ends) {
            self = .key
        } else if Self.endings.contains(where: ends) || Self.wholeNames.contains(word) {
            self = .secret
        } else if isInQuery, word.elementsEqual("code".utf8) || Self.queryEndings.contains(where: ends) {
            self = .secret
        } else {
            return nil
        }
    }

    private static func words(_ list: String) -> [[UInt8]] { list.utf8.split(separator: 0x20).map { Array($0) } }
}
