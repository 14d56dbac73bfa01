import ContractReport
import HTTPSyntax
import Scheduler0API
import Scheduler0Client
import WireJSON

/// The credentials that a run has created, read from its traffic.
struct IssuedCredentials: Sendable {
    private struct Issued {
        let id: Int64
        let secret: String?
        let scopes: [String]
        let account: Int64
        var state = "active"
    }

    private var byKey: [String: Issued] = [:]

    mutating func note(_ request: TransportRequest, _ response: TransportResponse?, _ operationID: String) {
        guard let response, (200..<300).contains(response.status) else { return }
        var sent: JSON? { try? JSON.parse(request.body) }
        switch operationID {
        case "createCredential":
            guard let row = (try? JSON.parse(response.body))?["data"], let key = row["apiKey"]?.stringValue else {
                return
            }
            // Only known scopes are kept, because they become part of a shell command.
            let asked = sent?["scopes"]?.arrayValue?.compactMap(\.stringValue) ?? ["read", "write", "execute"]
            byKey[key] = Issued(
                id: CreatedRows.id(of: row) ?? 0, secret: (row["plaintextSecret"] ?? row["apiSecret"])?.stringValue,
                scopes: Scope.allCases.map(\.rawValue).filter { asked.contains($0) },
                account: row["accountId"]?.intValue ?? request.headers["X-Account-ID"].flatMap { Int64($0) } ?? 0)
        case "updateCredential": set(sent?["archived"]?.boolValue == true ? "archived" : "active", request)
        case "archiveCredential": set("archived", request)
        case "deleteCredential": set("deleted", request)
        default: break
        }
    }

    private mutating func set(_ state: String, _ request: TransportRequest) {
        let id = URLParts(request.url).path.split(separator: "/").compactMap { Int64($0) }.last
        for (key, issued) in byKey where issued.id == id { byKey[key]?.state = state }
    }

    /// The key with the secret that this run received for it.
    func authentication(of key: String) -> Authentication? { byKey[key]?.secret.map { .key(key, secret: $0) } }

    /// The oldest key of this run that may read in the account.
    func reader(in account: String?) -> Authentication? {
        let readers = byKey.filter {
            String($1.account) == account && $1.state == "active" && $1.scopes.contains("read")
        }
        return readers.min { $0.value.id < $1.value.id }.flatMap { authentication(of: $0.key) }
    }

    /// What each of the request's credential headers carries.
    func kinds(in headers: [HeaderField], _ target: SuiteTarget) -> [String: CredentialKind] {
        func kind(of key: String?) -> CredentialKind {
            guard let key else { return .invalid }
            if key == target.key?.key { return .given }
            return byKey[key].map { .temporary(scopes: $0.scopes, account: $0.account, state: $0.state) } ?? .invalid
        }
        let key = headers["X-API-Key"]
        let secret = key == target.key?.key ? target.key?.secret : key.flatMap { byKey[$0]?.secret }
        let isLogin = headers["Authorization"] == target.authentication?.headers["Authorization"]
        return [
            "x-api-key": kind(of: key), "x-act-as-api-key": kind(of: headers["X-Act-As-API-Key"]),
            "x-secret-key": headers["X-Secret-Key"] == secret ? kind(of: key) : .invalid,
            "authorization": isLogin ? .given : .invalid,
        ]
    }
}
