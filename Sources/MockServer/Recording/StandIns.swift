import MockCore
import UserInput

/// A stand-in for each secret that a user supplied. Asterisks would not do: in a replay the right password must still
/// differ from a wrong one.
final class StandIns {
    /// The words of the APIs, such as `webhook_url`. A secret that is one of them is replaced only under its name.
    private static let vocabulary: Set<ArraySlice<UInt8>> = {
        let documents = [try? APIDocument.builtIn.get().bytes, try? ControlDocument.builtIn.bytes]
        let separators = Set(" \n\"\\/,.:;`()[]{}".utf8)
        let words = documents.flatMap { ($0 ?? []).split(whereSeparator: separators.contains) }
        return Set(words + [ArraySlice("application/json".utf8)])
    }()

    private var standIns: [String: String] = [:]
    private var known = KnownSecrets()
    /// The default credentials, and what the mock has generated.
    private var kept: Set<String> = ["api-key", "api-secret", "password", "username", SecretWalk.hidden]

    var isEmpty: Bool { standIns.isEmpty }

    /// A walk that changes nothing, and takes note of the secrets in texts from the user or from the mock.
    func collector(isSupplied: Bool) -> SecretWalk {
        SecretWalk { secret in
            if secret.form != .login { self.add(secret, isSupplied: isSupplied) }
            return nil
        }
    }

    /// A walk that replaces the secrets collected so far.
    var replacer: SecretWalk {
        SecretWalk(known: known) { [standIns] secret in secret.form == .login ? nil : standIns[secret.value] }
    }

    private func add(_ secret: Secret, isSupplied: Bool) {
        let value = secret.value
        guard standIns[value] == nil, !kept.contains(value) else { return }
        // What first appears in the mock's own output, it has generated, unless a message quotes it in part.
        guard isSupplied || value.contains("…" as Character) else {
            kept.insert(value)
            return
        }
        let standIn = Self.standIn(for: secret, number: String(standIns.count + 1))
        standIns[value] = standIn
        let isWord = !value.contains(where: \.isNumber) && Self.vocabulary.contains(ArraySlice(value.utf8))
        if !isWord { known.add(value, replacement: standIn) }
    }

    /// It passes the checks that the secret passed: its type, its length if that is long, hexadecimal digits.
    private static func standIn(for secret: Secret, number: String) -> String {
        let length = secret.value.utf8.count
        let isNumber = secret.form == .number || Double(secret.value) != nil
        guard isNumber || length >= 16 && secret.value.allSatisfy(\.isHexDigit) else {
            return "masked-\(number)-" + String(repeating: "*", count: max(3, length - number.count - 8))
        }
        return "9" + String(repeating: "0", count: max(9, length) - number.count - 1) + number
    }
}
