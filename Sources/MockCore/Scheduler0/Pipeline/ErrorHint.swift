import Cron
import WireJSON

/// The subject of a hint, for error responses whose message does not tell the user what to fix.
enum ErrorHint: Equatable {
    case credential
    case accountHeader
    case unknownAccount
    case spec(String)
    case noTokens(account: Int64)
}

/// Builds hints for the server's log and the request log. The responses themselves keep the real server's messages.
extension Scheduler0 {
    func hint(_ advice: ErrorHint, _ call: HTTPRequest) -> String? {
        switch advice {
        case .credential: engine.readForHint("the credentials") { db in try credentialHint(call, db) }
        case .accountHeader: "send the account's ID in the header X-Account-ID"
        case .unknownAccount:
            "there is no account \(call.header("X-Account-ID") ?? ""): X-Account-ID must be an account of this world"
        case .spec(let spec): specHint(spec)
        case .noTokens(let account):
            "account \(account) has 0 tokens, and a prompt costs one: give the account `tokens` in the seed, or send "
                + "{\"amount\": 100} to PUT /accounts/\(account)/tokens/add"
        }
    }

    private func specHint(_ spec: String) -> String? {
        do {
            _ = try quirks.cronSpec(spec)
            return nil
        } catch { return "\(error)" }
    }

    /// Hints end up in logs and reports, so only the default key is named.
    private func workingKey(_ db: Database) throws -> String {
        let login = try SeedLogin(api: self, db: db).json()
        guard login["apiKey"]?.stringValue != nil else {
            return "this world has no credential; add extends: quickstart to its seed"
        }
        let isDefault = login["apiKey"] == "api-key" && login["apiSecret"] == "api-secret"
        let key = isDefault ? "api-key with the secret api-secret works here" : "'scheduler0-mock status' shows one"
        return "\(key); a key from another world, or from before a reset, does not work"
    }

    private func credentialHint(_ call: HTTPRequest, _ db: Database) throws -> String {
        guard let key = call.header("X-API-Key") else {
            let keys = "the default seed has api-key and api-secret"
            guard let authorization = call.header("Authorization") else {
                return "send the headers X-API-Key and X-Secret-Key; \(keys)"
            }
            guard authorization.lowercased().hasPrefix("basic ") else {
                return "an API key is not sent in Authorization, but in the headers X-API-Key, X-Secret-Key and "
                    + "X-Account-ID; \(keys)"
            }
            return call.header("X-Peer") == nil
                ? "Basic authentication also needs the header X-Peer: cmd"
                : "the login does not match --username and --password"
        }
        guard let secret = call.header("X-Secret-Key") else { return "the header X-Secret-Key is missing" }
        guard let entry = try credentials.find(key: key, db) else {
            return "unknown API key: \(try workingKey(db))"
        }
        guard entry.matches(secret) else { return "the secret does not match this API key" }
        return "this API key belongs to account \(entry.credential.accountID), not to the account in X-Account-ID"
    }
}
