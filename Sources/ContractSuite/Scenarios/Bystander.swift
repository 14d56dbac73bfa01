import CivilTime
import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// An account in which nothing happens. Whatever it can read must stay the same while another account writes.
struct Bystander: Sendable {
    private typealias Read = (operation: SuiteOperation, path: String, data: JSON)

    private let caller: Caller
    private let test: TestContext
    private let now: Instant
    private var reads: [Read] = []

    /// Reads every operation that describes one account, or returns nil if the set-up fails.
    static func watching(_ test: TestContext) async throws(Stop) -> Bystander? {
        guard let admin = test.callers.admin, let accounts = test.callers.accounts else { return nil }
        return try await test.check("an account without rows can be read") {
            let caller = try await test.caller(in: accounts.account(for: .features), by: admin)
            let now =
                try await caller.client.getCredential(caller.credentialID).dateCreated?.instant ?? test.recorder.wall()
            var bystander = Bystander(caller: caller, test: test, now: now)
            try await test.letCountersSettle(reading: bystander.readAll)
            bystander.reads = await bystander.readAll()
            return bystander
        }
    }

    private func readAll() async -> [Read] {
        let reader = RowReader(recorder: test.recorder, account: String(caller.account), timeout: test.options.timeout)
        var reads: [Read] = []
        for operation in test.operations.documented where operation.method == "GET" && !operation.isDeprecated {
            let isList = operation.needsAccount && !operation.hasPathParameter
            guard isList || operation.pathTemplate.hasPrefix("/accounts/{id}") else { continue }
            let path = operation.path(id: String(caller.account), around: now.rfc3339())
            if let response = await reader.get(path), response.status == 200 {
                reads.append((operation, path, response.content))
            }
        }
        return reads
    }

    /// - Parameters:
    ///   - subject: What the other account has added meanwhile, such as `rows`.
    ///   - writeMore: Adds more of the same. It is called only if a custom value has changed.
    func checkThatNothingChanged(by subject: String, writeMore: @escaping () async throws -> Void) async throws(Stop) {
        try? await test.letCountersSettle(reading: readAll)
        for (operation, path, before) in reads {
            try await test.check("\(operation.id) does not count another account's \(subject)", operation.id) {
                let client = operation.scope == .admin ? test.callers.admin ?? caller.client : caller.client
                let expected = "no change in an account while only another one writes"
                try await test.expectUntouched(
                    path, as: .client(client), since: before, expected, former: expected, writeMore: writeMore)
            }
        }
    }
}
