/// A secret that a walk has found, with its escapes decoded.
package struct Secret {
    package enum Form {
        case text
        /// An API key, whose beginning may be shown.
        case key
        /// A token in a URL's path.
        case segment
        /// A JSON number.
        case number
        /// A whole `user:password`. If it gets no replacement, its password is offered next.
        case login
    }

    package let value: String
    package let form: Form
    /// Whether its name leaves no doubt that it is a secret.
    let isCertain: Bool

    /// Whether to replace it also where no name marks it. That must not happen to `Europe/London` only because it
    /// stands in an object named `auth`.
    package var isSecretAnywhere: Bool { isCertain || looksRandom && !isAddress }

    private var looksRandom: Bool {
        value.utf8.split { !$0.isLetterOrDigit }.contains { run in
            run.count >= (run.contains(where: \.isLetter) && run.contains(where: \.isDigit) ? 7 : 16)
        }
    }

    /// Whether it has the form of an e-mail address.
    package var isAddress: Bool {
        let parts = value.utf8.split(separator: UInt8(ascii: "@"))
        return parts.count == 2 && parts[1].contains(UInt8(ascii: ".")) && parts.joined().allSatisfy(\.beginsName)
    }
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

    /// The text with asterisks for its secrets, also where it repeats one of them under another name.
    package static func masked(_ text: String, as name: SecretName? = nil) -> String {
        var known = KnownSecrets()
        return known.collect(in: Array(text.utf8), as: name) ? known.masker.rewrite(text, as: name) : text
    }

    /// The text with other values for its secrets and their repetitions. A login keeps its user.
    ///
    /// - Parameter context: Other texts, whose secrets this one may repeat without their names.
    package static func replacingSecrets(
        in text: String, context: [String] = [], with value: @escaping (Secret) -> String?
    ) -> String {
        let replacement: (Secret) -> String? = { $0.form == .login ? nil : value($0) }
        var known = KnownSecrets()
        let collector = SecretWalk { secret in
            if secret.isSecretAnywhere, let new = replacement(secret) { known.add(secret.value, replacement: new) }
            return nil
        }
        for each in context + [text] { _ = collector.rewrite(each) }
        return SecretWalk(known: known, replacement: replacement).rewrite(text)
    }
}
