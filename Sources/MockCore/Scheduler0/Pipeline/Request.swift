import CivilTime
import OpenAPIContract
import WireJSON

/// A handler's input: the HTTP request with its caller, account, time and database connection.
struct Request {
    let call: HTTPRequest
    let operation: Operation
    let parameters: [String: String]
    let caller: Caller
    /// The account that `X-Account-ID` names, or nil if the header is missing or names no existing account.
    let account: AccountContext?
    let now: Instant
    let db: Database
    let api: Scheduler0
    /// This is nil if the request has no body.
    let body: Result<JSON, JSONError>?
    /// This is false if a control operation has made the request. Faults are meant for the application only.
    var isSubjectToFaults = true

    func has(_ quirk: Quirk) -> Bool { api.quirks.contains(quirk) }

    /// The account's ID. It cannot throw in an operation that requires an account, because the pipeline has checked.
    var accountID: Int64 {
        get throws {
            guard let account else { throw Problem.accountHeaderRequired }
            return account.id
        }
    }

    var apiLevel: APILevel { account?.apiLevel ?? api.options.apiLevel }
    var assumesLevel: Bool { account?.apiLevel == nil && api.options.assumesLevel }
}

/// The ID and API level of the account that a request is for.
struct AccountContext: Hashable {
    let id: Int64
    /// The account's own level, which overrides the world's.
    let apiLevel: APILevel?
    /// This can be false only under `unknown-accounts-unchecked`.
    var exists = true
}

// MARK: - Reading the request

extension Request {
    /// The body as JSON. Read in source: server-behaviour 4 (empty 400, syntax 422).
    func json(emptySecond: String? = nil) throws -> JSON {
        guard let body else { throw Problem.bodyRequired(second: emptySecond) }
        do { return try body.get() } catch { throw Problem.syntax(error) }
    }

    /// The body of `/accounts` or the AI settings, of which the real server reads only the first JSON value.
    /// Observed: observed 6 (R24).
    var streamedBody: Result<JSON, JSONError>? {
        guard case .failure(let error)? = body, error.message.hasSuffix("after top-level value"),
            let first = try? JSON.parse(Array(call.body.prefix(error.offset - 1))),
            api.meets(
                .trailingTextIgnored, "the real server ignores the text after the JSON")
        else { return body }
        return .success(first)
    }

    /// The response to deleting or archiving a row that is not listed. Observed: observed 6 (R14).
    func deleteAgain(_ id: Int64, from table: String, else problem: Problem) throws -> HTTPResponse {
        let wasDeleted =
            try db.count("SELECT COUNT(*) FROM \(table) WHERE id = ? AND account_id = ?", [id, accountID]) > 0
        guard wasDeleted, api.expects(.deletingTwiceSucceeds) else { throw problem }
        let message = "the real server returns 204 for \(table) that are already deleted"
        if api.meets(.deletingTwiceSucceeds, message) { return .noContent }
        throw problem
    }

    func fields(_ structName: String, emptySecond: String? = nil) throws -> Fields {
        try Fields(try json(emptySecond: emptySecond), structName: structName)
    }

    /// Reads a body that only names its author, such as `{"deletedBy": "…"}`.
    /// Read in source: server-behaviour 0.4 (bad JSON is a 400 here, not a 422; the message for an empty body varies).
    func signature(_ field: String, empty: Problem = .bodyRequired(second: nil)) throws -> String {
        guard let body else { throw empty }
        guard let json = try? body.get(), let fields = try? Fields(json, structName: "Signature"),
            let name = try? fields.text(field) ?? ""
        else { throw Problem.invalidDeleteBody }
        guard !name.isEmpty else { throw Problem.fieldRequired(field) }
        return name
    }

    /// The ID that a PUT updates. It comes from the path, but the real server prefers an `id` in the body.
    func changedID(_ fields: Fields) throws -> Int64 {
        let id = try pathID()
        guard let named = try? fields.uint("id"), named != 0, named != id,
            api.meets(
                .bodyIdWins, at: "/id", "the real server updates ID \(named) from the body, not \(id) from the path")
        else { return id }
        return named
    }

    /// The id in the path, read as Go's `strconv.Atoi` does.
    func pathID(_ name: String = "id") throws -> Int64 {
        let text = parameters[name] ?? ""
        guard let id = Int64(text) else { throw Problem.notAnInteger(text, function: "Atoi") }
        return id
    }
}

extension Int64 {
    /// Accepts only digits, as Go's `strconv.ParseUint` does, but only up to `Int64.max`, which the store can hold.
    init?(goUnsigned text: String) {
        guard text.utf8.first.map({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }) == true else { return nil }
        self.init(text)
    }
}
