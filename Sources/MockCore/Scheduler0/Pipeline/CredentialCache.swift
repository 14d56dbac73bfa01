/// Caches credentials to save a query on every request. Code that changes a row of `credentials` must call `forget`.
final class CredentialCache {
    struct Entry {
        let credential: StoredCredential
        private let secret: [UInt8]

        fileprivate init(_ credential: StoredCredential) {
            self.credential = credential
            secret = Array(credential.secret.utf8)
        }

        func matches(_ secret: String) -> Bool { constantTimeEqual(Array(secret.utf8), self.secret) }
    }

    private static let maxEntries = 1000
    private var entries: [String: Entry] = [:]

    func find(key: String, _ db: Database) throws -> Entry? {
        if let known = entries[key] { return known }
        guard let entry = try StoredCredential.find(key: key, in: db).map(Entry.init) else { return nil }
        if entries.count >= Self.maxEntries { forget() }
        entries[key] = entry
        return entry
    }

    func forget() { if !entries.isEmpty { entries = [:] } }
}
