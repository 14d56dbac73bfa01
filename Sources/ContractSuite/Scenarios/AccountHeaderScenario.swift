import HTTPSyntax
import OpenAPIContract
import Scheduler0Client
import WireJSON

/// Where `X-Account-ID` is needed, and where it is not. Read in source: server-behaviour 2.7.
enum AccountHeaderScenario {
    static let scenario = Scenario("account-header", "missing, non-numeric and unknown X-Account-ID") {
        test async throws(Stop) in
        guard let login = test.callers.login else {
            return test.skip("the account header is needed", because: SkipReason.noLogin)
        }
        let headers = Authentication.operator(username: login.username, password: login.password).headers
        for operation in test.operations.documented where operation.needsAccount {
            for (name, value, word) in [
                ("no account", nil, "x-account-id header is required"), ("account abc", "abc", "x-account-id"),
                ("account 0", "0", "x-account-id"), ("an unknown account", "999999999", "x-account-id"),
            ] {
                // All operations share the middleware, so each is tried without the header, and only some with invalid
                // values.
                guard value == nil || operation.method == "GET" && !operation.hasIntegerID else { continue }
                try await test.check("\(operation.id) with \(name) is refused", operation.id) {
                    let caller = RawCaller.headers(
                        headers + [value.map { HeaderField("X-Account-ID", $0) }].compactMap(\.self))
                    let answer = try await test.raw(
                        operation.method, operation.path(), operation.invalidBody, as: caller)
                    // If the account is unknown and the named row too, the request may be refused for either.
                    let isUnknown = value.flatMap { Int64($0) } != nil
                    if isUnknown, answer.status == 404, await namesMissingRow(operation, test) { return }
                    try test.expect(answer, status: 400, word)
                }
            }
        }
        for operation in test.operations.documented where !operation.needsAccount && operation.method == "GET" {
            guard !operation.hasPathParameter else { continue }
            try await test.check("\(operation.id) needs no account", operation.id) {
                let response = try await test.raw("GET", operation.path(), as: .headers(headers))
                if operation.accountRule == nil, response.status == 400 {
                    let account = HeaderField("X-Account-ID", String(test.home.account))
                    try test.expect(
                        await test.raw("GET", operation.path(), as: .headers(headers + [account])), status: 200)
                    throw test.skipped(because: "the operation needs an account, and has no x-account-header")
                }
                try test.expect(response, status: 200)
            }
        }
    }

    /// Whether the parameters of a custom read explain its 404, because it gets one in an existing account too.
    private static func namesMissingRow(_ operation: SuiteOperation, _ test: TestContext) async -> Bool {
        let path = operation.path()
        guard operation.isCustom, path != operation.pathTemplate else { return false }
        if RowID.isUnderUnknownRow(path) { return true }
        // The home account may have the row that such a parameter names.
        let query = URLParts(path).queryItems
        if RowID.references.contains(where: { field, _ in query.contains { $0.name == field } }) { return true }
        return await test.probeByReading(path, as: test.callers.admin.map(RawCaller.client))?.status == 404
    }
}
