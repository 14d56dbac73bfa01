import MockCore
import Secrets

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
    private var countsByLength: [Int: Int] = [:]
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
        guard !kept.contains(value) else { return }
        // What first appears in the mock's own output, it has generated, unless a message quotes it in part.
        guard isSupplied || standIns[value] != nil || value.contains("…" as Character) else {
            kept.insert(value)
            return
        }
        let standIn = standIns[value] ?? newStandIn(for: secret)
        standIns[value] = standIn
        let isWord = !value.contains(where: \.isNumber) && Self.vocabulary.contains(ArraySlice(value.utf8))
        if secret.isSecretAnywhere, !isWord { known.add(value, replacement: standIn) }
    }

    /// It passes the checks that the secret passed: its type, its length, hexadecimal digits.
    private func newStandIn(for secret: Secret) -> String {
        let length = secret.value.utf8.count
        countsByLength[length, default: 0] += 1
        let number = String(countsByLength[length, default: 0]), room = length - number.count
        guard room > 0 else { return number }
        let isNumber = secret.form == .number || Double(secret.value) != nil
        if isNumber || length >= 16 && secret.value.allSatisfy(\.isHexDigit) {
            return "9" + String(repeating: "0", count: room - 1) + number
        }
        let long = "masked-\(standIns.count + 1)-\(SecretWalk.hidden)"
        let label = long.count <= length ? long : "m\(number)"
        return label + String(repeating: "*", count: length - label.count)
    }
}
