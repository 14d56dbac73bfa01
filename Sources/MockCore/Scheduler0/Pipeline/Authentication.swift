import CivilTime
import OpenAPIContract
import Scheduler0API

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Identifies the caller of a request. Read in source: server-behaviour 2.3, whose rows the comments name.
struct Authentication {
    let api: Scheduler0
    let db: Database
    let call: HTTPRequest
    let operation: OpenAPIContract.Operation
    let now: Instant

    func caller() throws -> Caller {
        if let caller = try byKey() { return caller }
        guard isOperator else { throw Problem.unauthorized }
        return try actingAs() ?? .operator
    }

    /// The API key and secret are tried first (rows 2a to 2c). A nil result falls through to the operator's login.
    private func byKey() throws -> Caller? {
        guard let key = call.header("X-API-Key"), let secret = call.header("X-Secret-Key"),
            let entry = try api.credentials.find(key: key, db), entry.matches(secret)
        else { return nil }
        let found = entry.credential
        guard found.dateDeleted == nil, serves(found) else { return nil }
        let still = "the real server still accepts an archived credential"
        if found.archived, !api.meets(.archivedAuthenticates, still) {
            throw Problem.credentialArchived
        }
        if found.hasExpired(at: now) { throw Problem.credentialExpired }
        return .credential(id: found.id, accountID: found.accountID, scopes: found.scopes)
    }

    /// Whether the credential may be used with the account the header names.
    /// Documented: product decisions, Account header; the real server insists on its own account's (row 2a).
    private func serves(_ credential: StoredCredential) -> Bool {
        let named = call.header("X-Account-ID").flatMap(Int64.init(goUnsigned:)) ?? 0
        if named == credential.accountID { return true }
        guard named == 0 || credential.scopes.contains(.admin) else { return false }
        let advice = named == 0 ? "Always send X-Account-ID." : "Use the operator login for other accounts."
        return !api.advising(advice) {
            api.meets(
                .accountHeaderEverywhere,
                "the real server returns 401 for \(call.method) \(operation.pathTemplate), because it accepts this key "
                    + "only with X-Account-ID: \(credential.accountID)")
        }
    }

    /// The operator sends an `X-Peer` of `cmd` or `peer`, and the right Basic login (row 3).
    private var isOperator: Bool {
        guard let peer = call.header("X-Peer"), ["cmd", "peer"].contains(peer),
            let authorization = call.header("Authorization"), authorization.lowercased().hasPrefix("basic "),
            let decoded = Data(base64Encoded: String(authorization.dropFirst(6)))
        else { return false }
        let expected = Array("\(api.options.operatorUsername):\(api.options.operatorPassword)".utf8)
        return constantTimeEqual(Array(decoded), expected)
    }

    /// The operator may act as a credential by sending `X-Act-As-API-Key` (rows 3b to 3f).
    private func actingAs() throws -> Caller? {
        guard let key = call.header("X-Act-As-API-Key") else { return nil }
        guard let named = call.header("X-Account-ID") else { throw Problem.actAsNeedsAccount }
        guard let accountID = Int64(goUnsigned: named), accountID > 0 else { throw Problem.actAsAccountInvalid }
        guard let found = try StoredCredential.find(key: key, in: db), found.accountID == accountID,
            found.dateDeleted == nil
        else { throw Problem.actAsUnknown }
        if found.archived { throw Problem.credentialArchived }
        if found.hasExpired(at: now) { throw Problem.credentialExpired }
        return .operatorActingAs(id: found.id, accountID: found.accountID, scopes: found.scopes)
    }
}

/// Compares two secrets in a time that does not reveal where they differ.
package func constantTimeEqual(_ left: [UInt8], _ right: [UInt8]) -> Bool {
    var difference = left.count ^ right.count
    for index in 0..<left.count { difference |= Int(left[index] ^ (index < right.count ? right[index] : 0)) }
    return difference == 0
}
