/// A secret that a walk has found, with its escapes decoded.
package struct Secret {
    package enum Form {
        case text
        /// An API key, whose beginning may be shown.
        case key
        /// A JSON number.
        case number
        /// A whole `user:password`. If it gets no replacement, its password is offered next.
        case login
        /// An e-mail address inside a secret object. Elsewhere it is no secret.
        case address
    }

    package let value: String
    package let form: Form
}

/// Replaces the secrets in a text and leaves every other byte as it is. Logs, reports, recordings and `export` differ
/// only in the replacement.
///
/// It reads JSON, configuration files, headers, forms and URLs, also inside each other, cut short or broken.
/// Its time is linear in the text's length.
package final class SecretWalk {
    package static let hidden = "***"

    /// Secrets that are also replaced where no name gives them away.
    let known: KnownSecrets
    /// Nil leaves the secret as it is.
    let replacement: (Secret) -> String?
    /// The same few names come up again and again.
    private var names: [ArraySlice<UInt8>: SecretName?] = [:]

    package init(known: KnownSecrets = KnownSecrets(), replacement: @escaping (Secret) -> String?) {
        self.known = known
        self.replacement = replacement
    }

    /// - Parameter name: What the name of the header or parameter says, if the text is the value of one.
    package func rewrite(_ bytes: [UInt8], as name: SecretName? = nil) -> [UInt8] {
        var finder = SecretFinder(ScannedText(bytes), walk: self)
        if let name { finder.takeSecret(bytes.indices, name) } else { finder.scan() }
        return finder.rewritten
    }

    package func rewrite(_ text: String, as name: SecretName? = nil) -> String {
        String(decoding: rewrite(Array(text.utf8), as: name), as: UTF8.self)
    }

    func name(_ word: ArraySlice<UInt8>) -> SecretName? {
        if let name = names[word] { return name }
        let name = SecretName(word)
        names.updateValue(name, forKey: word)
        return name
    }

    /// The text with asterisks for its secrets, also where it repeats one of them under another name.
    package static func masked(_ text: String, as name: SecretName? = nil) -> String {
        var known = KnownSecrets()
        let collector = SecretWalk { secret in
            if secret.form != .address { known.add(secret.value, replacement: hidden) }
            return secret.form == .login ? nil : ""
        }
        guard collector.rewrite(text, as: name) != text else { return text }
        let masker = SecretWalk(known: known) { secret in
            switch secret.form {
            case .text, .login, .address: hidden
            case .key: String(secret.value.prefix(min(4, secret.value.count / 3))) + hidden
            case .number: "\"\(hidden)\""
            }
        }
        return masker.rewrite(text, as: name)
    }
}
