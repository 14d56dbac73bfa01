/// Takes secrets out of what a report shows. A report is kept, mailed and published by CI; a secret in it is one leaked.
public enum SecretMask {
    static let hidden = "***"

    /// The value of a header, a query parameter or a member, fit to be shown.
    public static func shown(_ value: String, of name: String) -> String {
        if SecretName.isKey(name) { return partly(value) }
        guard SecretName.isSecret(name) else { return value }
        // The scheme of an Authorization says what kind of login was tried.
        let parts = value.split(separator: " ", maxSplits: 1)
        if parts.count == 2, name.lowercased().hasSuffix("authorization") { return "\(parts[0]) \(hidden)" }
        return hidden
    }

    /// The first characters, never more than a third of them.
    private static func partly(_ value: String) -> String { value.prefix(min(4, value.count / 3)) + hidden }

    /// A URL without its login (a user alone may be a token) and the secrets of its query.
    public static func shown(url: String) -> String {
        // By bytes: a delimiter next to a combining mark is not a character of its own.
        func text(_ bytes: ArraySlice<UInt8>) -> String { String(decoding: bytes, as: UTF8.self) }
        var bytes = Array(url.utf8)
        if let scheme = bytes.firstRange(of: Array("://".utf8)) {
            let authority = bytes[scheme.upperBound...].prefix { !"/?#".utf8.contains($0) }
            if let at = authority.lastIndex(of: UInt8(ascii: "@")) {
                bytes.replaceSubrange(scheme.upperBound..<at, with: hidden.utf8)
            }
        }
        guard let mark = bytes.firstIndex(of: UInt8(ascii: "?")) else { return text(bytes[...]) }
        let pairs = bytes[(mark + 1)...].split(separator: UInt8(ascii: "&"), omittingEmptySubsequences: false)
        let shown = pairs.map { pair -> String in
            guard let equals = pair.firstIndex(of: UInt8(ascii: "=")) else { return text(pair) }
            return text(pair[...equals]) + self.shown(text(pair[(equals + 1)...]), of: text(pair[..<equals]))
        }
        return text(bytes[...mark]) + shown.joined(separator: "&")
    }

    /// A text in which the values of secret members are hidden: JSON, also when it is cut or broken, and forms.
    public static func shown(text: String) -> String {
        var masked = MaskingScanner(text)
        return masked.scan()
    }

    /// A violation's `found`, which quotes from the value that `pointer` leads to.
    public static func shown(found: String, at pointer: String) -> String {
        let isSecret = pointer.split(separator: "/").contains { SecretName.isSecret($0) || SecretName.isKey($0) }
        guard isSecret, found.hasPrefix("string ") else { return shown(text: found) }
        return "string \(hidden)"
    }
}
