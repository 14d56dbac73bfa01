import Scheduler0MockSecrets

/// Hides the secrets in what a log or a report shows. `SecretName` defines them, and `SecretWalk` finds them.
package enum SecretMask {
    static let hidden = SecretWalk.hidden

    /// Masks the value of a header or a field.
    package static func masked(_ value: String, of name: String) -> String {
        SecretWalk.masked(value, as: SecretName(name.utf8))
    }

    /// Masks a URL's login and the secrets in its query.
    package static func masked(url: String) -> String { SecretWalk.masked(url) }

    /// Masks the secrets in a body or a message.
    package static func masked(text: String) -> String { SecretWalk.masked(text) }

    /// Masks each text alone, so that no secret runs on into the next. A secret of one is also masked in the others.
    package static func masked(texts: [String]) -> [String] {
        var known = KnownSecrets()
        for text in texts { known.collect(in: Array(text.utf8)) }
        let masker = known.masker
        return texts.map { masker.rewrite($0) }
    }

    /// Masks a violation's `found`, which quotes the value at `pointer`.
    package static func masked(found: String, at pointer: String) -> String {
        let isSecret = pointer.utf8.split(separator: UInt8(ascii: "/")).contains { SecretName.hidesContents($0) }
        guard isSecret, let type = ["string ", "integer ", "number "].first(where: found.hasPrefix) else {
            return masked(text: found)
        }
        return type + hidden
    }
}
