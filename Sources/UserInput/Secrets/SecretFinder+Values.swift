#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The functions that return a place read from the start of `rest` and return where they stopped.
extension SecretFinder {
    /// They stay, because they say what kind of login was tried.
    private static let schemes = ["basic", "bearer", "digest", "token", "negotiate", "apikey"]

    /// What follows a secret's name and a colon.
    mutating func takeValue(_ rest: Range<Int>, _ name: SecretName, isJSON: Bool) -> Int {
        let value = end(of: rest) { $0.isBlank && (isJSON || $0 != UInt8(ascii: "\n")) }..<rest.upperBound
        guard let first = bytes[value].first else { return value.upperBound }
        if first.isOne(of: "'\"") { return takeQuoted(value, name) }
        if first.isOne(of: "{[") { return takeLeaves(value, name) }
        let stop = end(of: value) { !$0.isOne(of: ",}]\"'\r\n") && !(isJSON && $0.isBlank) }
        takeBare(value.lowerBound..<stop, name, isJSON: isJSON)
        return stop
    }

    mutating func takeQuoted(_ rest: Range<Int>, _ name: SecretName) -> Int {
        let content = quoted(rest)
        decoding(content, .json) { $0.takeSecret($1, name) }
        return min(content.upperBound + 1, rest.upperBound)
    }

    /// Every value inside an object or an array.
    private mutating func takeLeaves(_ rest: Range<Int>, _ name: SecretName) -> Int {
        var (place, open) = (rest.lowerBound, 0)
        repeat {
            let byte = bytes[place], remaining = place..<rest.upperBound
            if byte.isBlank || byte.isOne(of: "{}[],:") {
                open += byte.isOne(of: "{[") ? 1 : byte.isOne(of: "}]") ? -1 : 0
                place += 1
                continue
            }
            let isQuoted = byte.isOne(of: "'\"")
            let stop =
                isQuoted
                ? min(quoted(remaining).upperBound + 1, rest.upperBound)
                : end(of: remaining) { !$0.isBlank && !$0.isOne(of: "{}[],:") }
            let isKey = bytes[stop..<rest.upperBound].first { !$0.isBlank } == UInt8(ascii: ":")
            if !isKey, isQuoted { _ = takeQuoted(remaining, name) }
            if !isKey, !isQuoted { takeBare(place..<stop, name, isJSON: true) }
            place = stop
        } while open > 0 && place < rest.upperBound
        return place
    }

    private mutating func takeBare(_ range: Range<Int>, _ name: SecretName, isJSON: Bool) {
        // That a secret is null, true or false is what a reader needs to know, and no secret.
        guard !["null", "true", "false", "None", "True", "False"].contains(text(range)) else { return }
        if isJSON, Double(text(range)) != nil { offer(range, .number) } else { takeSecret(range, name) }
    }

    /// The token or login behind `Bearer` or `Basic` in any text; nil if these are ordinary words.
    mutating func takeCredentials(_ rest: Range<Int>, scheme: Range<Int>) -> Int? {
        let isBasic = bytes[scheme].elementsEqual("Basic".utf8)
        guard isBasic || bytes[scheme].elementsEqual("Bearer".utf8) else { return nil }
        let token = rest.lowerBound..<end(of: rest) { $0.isLetterOrDigit || $0.isOne(of: "-._~+/=") }
        if isBasic { return takeBasicLogin(token) ? token.upperBound : nil }
        guard token.count >= 8, bytes[token].contains(where: \.isDigit) else { return nil }
        offer(token, .text)
        return token.upperBound
    }

    /// A whole value, except blanks at its ends and a scheme.
    mutating func takeSecret(_ whole: Range<Int>, _ name: SecretName) {
        var range = end(of: whole, while: \.isBlank)..<whole.upperBound
        while bytes[range].last?.isBlank == true { range = range.dropLast() }
        if name == .login { return takeLogin(range) }
        let first = range.lowerBound..<end(of: range) { !$0.isBlank }
        if first != range, case let scheme = text(first).lowercased(), Self.schemes.contains(scheme) {
            range = end(of: first.upperBound..<range.upperBound, while: \.isBlank)..<range.upperBound
            if scheme == "basic", takeBasicLogin(range) { return }
        }
        offer(range, name == .key ? .key : .text)
    }

    /// A user without a password may be a token.
    private mutating func takeLogin(_ range: Range<Int>) {
        guard !offer(range, .login) else { return }
        let colon = end(of: range) { $0 != UInt8(ascii: ":") }
        offer(colon + 1 < range.upperBound ? colon + 1..<range.upperBound : range.lowerBound..<colon, .text)
    }

    /// Returns whether the range is a login in Base64.
    private mutating func takeBasicLogin(_ range: Range<Int>) -> Bool {
        guard let login = Data(base64Encoded: text(range)).map({ [UInt8]($0) }), login.contains(UInt8(ascii: ":")),
            String(validating: login, as: UTF8.self) != nil
        else { return false }
        if !offer(range, .login), case let rewritten = walk.rewrite(login, as: .login), rewritten != login {
            edits.append(TextEdit(range: range, text: Array(Data(rewritten).base64EncodedString().utf8)))
        }
        return true
    }

    /// Returns whether the secret was replaced.
    @discardableResult
    private mutating func offer(_ range: Range<Int>, _ form: Secret.Form) -> Bool {
        guard !range.isEmpty, let new = walk.replacement(Secret(value: text(range), form: form)) else { return false }
        edits.append(TextEdit(range: range, text: Array(new.utf8)))
        return true
    }

    private func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }
}
