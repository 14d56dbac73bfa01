/// Logs and reports replace a secret with asterisks.
extension KnownSecrets {
    /// Adds the secrets of a text, and returns whether it has any.
    @discardableResult
    package mutating func collect(in text: [UInt8], as name: SecretName? = nil) -> Bool {
        var found: [Secret] = []
        let collector = SecretWalk { secret in
            found.append(secret)
            return nil
        }
        _ = collector.rewrite(text, as: name)
        for secret in found where secret.isSecretAnywhere { add(secret.value, replacement: SecretWalk.hidden) }
        return !found.isEmpty
    }

    /// A walk that masks these secrets, and all that a name marks.
    package var masker: SecretWalk {
        SecretWalk(known: self) { secret in
            switch secret.form {
            case .text, .login, .segment: SecretWalk.hidden
            case .key: String(secret.value.prefix(min(4, secret.value.count / 3))) + SecretWalk.hidden
            case .number: "\"\(SecretWalk.hidden)\""
            }
        }
    }
}
