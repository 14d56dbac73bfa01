import ContractReport
import Scheduler0MockSecrets
import WireJSON

/// Removes the secrets from the rows of an export, and remembers where.
struct SecretRemoval: Sendable {
    static let removed = "REMOVED"
    /// The fields that `--keep-data` copies unchanged. It also keeps the path of every URL.
    private static let dataFields = ["data", "command"]
    /// These fields have values that the API defines. One that happens to equal a secret must stay, or the seed would
    /// not load.
    private static let fixedFields = ["type", "status", "timezone", "spec", "webhookMethod"]

    private struct Change: Hashable {
        let kind: String
        let field: String
        /// The field has a value that is a secret elsewhere in the account.
        let isRepetition: Bool
    }

    private let keepsData: Bool
    private let known: KnownSecrets
    private var changedIDs: [Change: Set<Int64>] = [:]

    init(in rows: [JSON], keepsData: Bool) {
        var known = KnownSecrets()
        let collector = SecretWalk { secret in
            let replacement = Double(secret.value) == nil ? Self.removed : "0"
            // A token in a path is a guess, which must not spread to a field such as `orderId`.
            if secret.isSecretAnywhere, secret.form != .segment { known.add(secret.value, replacement: replacement) }
            return nil
        }
        for row in rows { _ = collector.rewrite(row.serialized()) }
        (self.known, self.keepsData) = (known, keepsData)
    }

    /// One note for each kind of change, with the ID of every row.
    var notes: [String] {
        changedIDs.map { change, rows in
            let ids = rows.sorted().map(String.init)
            let others = ids.dropFirst()
            let subject = "\(change.kind) \(PlainText.list(ids, limit: 1))"
            let what = change.isRepetition ? "repetitions of secrets" : "secrets"
            let also = others.isEmpty ? "" : " (also in \(others.joined(separator: ", ")))"
            let remedy = Self.dataFields.contains(change.field) ? "; --keep-data copies them" : ""
            return "\(subject): \(what) in the \(change.field) were replaced\(also)\(remedy)"
        }.sorted()
    }

    mutating func cleaned(_ row: JSONObject, kind: String) -> JSONObject {
        var result = row
        for (field, value) in row where !(keepsData && Self.dataFields.contains(field)) {
            let text = value.serialized(escapingHTML: false)
            let named = removing(text, KnownSecrets())
            let all = Self.fixedFields.contains(field) || value.intValue != nil ? named : removing(text, known)
            guard all != text else { continue }
            result[field] = (try? JSON.parse(all)) ?? .string(Self.removed)
            let id = row["id"]?.intValue ?? 0
            if named != text {
                changedIDs[Change(kind: kind, field: field, isRepetition: false), default: []].insert(id)
            }
            if all != named { changedIDs[Change(kind: kind, field: field, isRepetition: true), default: []].insert(id) }
        }
        return result
    }

    private func removing(_ json: [UInt8], _ known: KnownSecrets) -> [UInt8] {
        SecretWalk(known: known) { [keepsData] secret in
            if keepsData, secret.form == .segment { return nil }
            return secret.form == .number ? "0" : Self.removed
        }.rewrite(json)
    }
}
