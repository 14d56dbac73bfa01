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
        guard name.count <= Self.longestName else { return nil }
        let word = name.filter(\.isLetterOrDigit).map { $0 | 0x20 }
        func ends(with ending: [UInt8]) -> Bool { word.suffix(ending.count).elementsEqual(ending) }
        if word.elementsEqual("flaskauth".utf8) {
            self = .login
        } else if Self.parts.contains(where: { word.firstRange(of: $0) != nil }) {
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

extension UInt8 {
    var isDigit: Bool { self >= 0x30 && self <= 0x39 }
    var isLetter: Bool { self | 0x20 >= 0x61 && self | 0x20 <= 0x7a }
    var isLetterOrDigit: Bool { isLetter || isDigit }
    var isBlank: Bool { self <= 0x20 }

    func isOne(of characters: StaticString) -> Bool { characters.withUTF8Buffer { $0.contains(self) } }
}
