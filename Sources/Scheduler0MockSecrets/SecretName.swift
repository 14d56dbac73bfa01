import Synchronization

/// The one definition of a secret: what the name of a field, a header or a parameter says about its value.
///
/// Case and punctuation do not matter: `apiSecret`, `X-Secret-Key`, `openai_api_key`.
/// `docs/reference/secrets.md` has these lists.
package enum SecretName: Sendable {
    /// Nothing of the value may be shown.
    case secret
    /// The beginning may be shown, to tell one key from another.
    case key
    /// `user:password`.
    case login
    /// The value is often ordinary data: it is inside a secret object, or has a name such as `passwordResetUrl`.
    case doubtful
    /// `tokens` or `credentials`, which also name a count or a list of rows. Those are no secrets.
    case plural

    private typealias Word = [UInt8]

    private static let parts = words("secret password passwd passphrase signature")
    private static let privateKeys = words(
        """
        secretkey privatekey accesskey signingkey encryptionkey authkey accountkey masterkey subscriptionkey \
        functionskey
        """)
    private static let endings = parts + privateKeys + words("token pwd jwt hmac auth authorization cookie bearer")
    private static let keyEndings = words("apikey accesskeyid")
    private static let mentions = parts + privateKeys + keyEndings
    private static let plurals = words("tokens cookies credential credentials")
    /// These also end ordinary words, such as `bypass`.
    private static let lastWords = words("sig pass")
    private static let optionWords = words("key keys dsn")
    private static let environments = words("prod production staging dev test live")
    /// The beginnings of ordinary words that contain one of the parts.
    private static let lookalikes = words("secretary secretari secretion passwordless")
    /// A longer text is a sentence that mentions a secret, not its name.
    private static let longestName = 80

    /// The same few names come up in every request. Names in a query are few, and are not kept.
    private static let cache = Mutex<[Word: SecretName?]>([:])
    private static let cacheLimit = 4_096

    /// Nil for an ordinary name.
    package init?(_ name: some Collection<UInt8>, isInQuery: Bool = false) {
        let name = Word(name)
        let isCached = !isInQuery && name.count <= Self.longestName
        guard let found = isCached ? Self.cached(name) : Self(reading: name, isInQuery: isInQuery) else { return nil }
        self = found
    }

    private static func cached(_ name: Word) -> SecretName? {
        if let known = cache.withLock({ $0[name] }) { return known }
        let found = Self(reading: name, isInQuery: false)
        cache.withLock { cache in
            if cache.count >= cacheLimit { cache = [:] }
            cache[name] = .some(found)
        }
        return found
    }

    private init?(reading name: Word, isInQuery: Bool) {
        // Of a long path such as `a.b.token`, the last part still counts.
        let lastPart = name.lastIndex { $0.isOne(of: ".[+") }.map { name[$0...] }
        let judged = name.count <= Self.longestName ? name[...] : lastPart ?? []
        if let found = Self(whole: judged, isInQuery: isInQuery) {
            self = found
        } else if let bracket = name.firstIndex(of: UInt8(ascii: "[")),
            Self(whole: name[..<bracket], isInQuery: false) != nil
        {
            // `token[eu]` is a field of a secret object.
            self = .doubtful
        } else {
            return nil
        }
    }

    private init?(whole name: ArraySlice<UInt8>, isInQuery: Bool) {
        guard name.count <= Self.longestName else { return nil }
        var words = Self.words(in: name).filter { word in !Self.lookalikes.contains { word.starts(with: $0) } }
        if let last = words.last, Self.environments.contains(last) { words.removeLast() }
        let letters = Word(words.joined())
        func has(_ part: Word, at start: Int) -> Bool {
            start >= 0 && letters[start] == part[0] && letters[start...].starts(with: part)
        }
        func ends(with ending: Word) -> Bool { has(ending, at: letters.count - ending.count) }
        func contains(_ part: Word) -> Bool { letters.indices.dropLast(part.count - 1).contains { has(part, at: $0) } }
        if letters.elementsEqual("flaskauth".utf8) {
            self = .login
        } else if Self.keyEndings.contains(where: ends) {
            self = Self.parts.contains(where: contains) ? .secret : .key
        } else if Self.endings.contains(where: ends) || Self.lastWords.contains(words.last ?? []) {
            self = .secret
        } else if Self.mentions.contains(where: contains) {
            self = .doubtful
        } else if isInQuery, letters.elementsEqual("code".utf8) || ends(with: Word("key".utf8)) {
            // Elsewhere these are ordinary names, such as an error's `code` or a cache's `key`.
            self = .doubtful
        } else if Self.plurals.contains(where: ends) {
            self = .plural
        } else {
            return nil
        }
    }

    /// Whether the last of several words is `key`. An idempotency key is random too, but a reader needs it.
    static func isKeyOfSomething(_ name: ArraySlice<UInt8>) -> Bool {
        guard name.count <= longestName, name.last?.isOne(of: "yY") == true else { return false }
        let words = words(in: name)
        return words.count > 1 && words.last == Word("key".utf8) && !words.contains(Word("idempotency".utf8))
    }

    /// Whether a field of this name hides everything that is inside it.
    package static func hidesContents(_ name: some Collection<UInt8>) -> Bool {
        SecretName(name).map { $0 != .plural } ?? false
    }

    /// Whether a command-line option may have a secret, given the option and its values.
    ///
    /// It is stricter than the masks, because a command that lacks an option is harmless: any word of a name counts,
    /// such as `token` in `--token-value`, and so do `key` and `dsn`.
    package static func mayBeIn(option arguments: [String]) -> Bool {
        let text = arguments.joined(separator: "=")
        let pieces = text.utf8.split(omittingEmptySubsequences: false) { $0.isOne(of: "=:") }
        let isNamed = pieces.dropLast().contains { piece in
            let name = piece.split { $0.isOne(of: " /?&,") }.last.map { Word($0) } ?? []
            return Self(name) != nil || words(in: name[...]).contains { Self($0) != nil || optionWords.contains($0) }
        }
        let hasLogin = text.contains(#/://[^/]*@|(?i:\b(?:bearer|basic)\s)/#)
        return isNamed || hasLogin || arguments.contains { SecretWalk.masked($0) != $0 }
    }

    var isCertain: Bool { self != .doubtful && self != .plural }

    /// The words of `dbPass` or `DB_PASS_2`, in lower case and without numbers.
    private static func words(in name: ArraySlice<UInt8>) -> [Word] {
        var words: [Word] = []
        var previous: UInt8 = 0
        for byte in name {
            defer { previous = byte }
            guard byte.isLetter else { continue }
            if !previous.isLetter || byte.isCapital && !previous.isCapital { words.append([]) }
            words[words.count - 1].append(byte | 0x20)
        }
        return words
    }

    private static func words(_ list: String) -> [Word] { words(in: ArraySlice(list.utf8)) }
}
