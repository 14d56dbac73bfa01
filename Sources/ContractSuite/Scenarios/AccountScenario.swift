import CivilTime
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Accounts and their balances. Read in source: server-behaviour 9.1, 9.3.
enum AccountScenario {
    static let scenario = Scenario("accounts", "accounts, execution counts, tokens, AI usage") {
        test async throws(Stop) in
        guard let admin = test.callers.admin else {
            return test.skip("accounts are made, read and changed", because: SkipReason.noAdmin)
        }
        guard let accounts = test.callers.accounts else {
            return test.skip("accounts are made, read and changed", because: SkipReason.noOwnAccount)
        }
        let isNew = test.permissions.allow(.cluster) || !accounts.areFromBefore
        guard let id = try await account(isNew, accounts, test) else { return }
        let name = SuiteAccounts.Purpose.balances.name
        try await test.check("an account can be read back", "getAccount") {
            let read = try await admin.getAccount(id)
            test.expectField(read.id, id, "id")
            test.expectField(read.name, name, "name")
            _ = try test.require(read.dateCreated, "dateCreated")
        }
        try await test.check("an account can be renamed", "updateAccount") {
            // The name must be restored, because the next run finds the account by it.
            test.cleanup.add("the changed name of account \(id)") { _ = try await admin.updateAccount(id, name: name) }
            let changed = try await admin.updateAccount(id, name: name + " renamed")
            try test.expectEqual(changed.name, name + " renamed", "name")
            try test.expectEqual(
                try await admin.getAccount(id).name, name + " renamed", "the name that was written:")
        }
        for (operation, method, path) in [
            ("createAccount", "POST", "/accounts"), ("updateAccount", "PUT", "/accounts/\(id)"),
        ] {
            try await test.check("\(operation) without a name is refused", operation) {
                for body in [[:], ["name": ""]] as [JSON] {
                    try test.expect(try await test.raw(method, path, body, as: .client(admin)), status: 400, "name")
                }
            }
        }
        try await executions(id, isNew, admin, test)
        try await tokens(id, isNew, admin, test)
        try await otherValues(id, admin, test)
        guard isNew else { return }
        try await usage(id, admin, test)
    }

    /// An account to try things with: a new one, or that of an earlier run, since accounts cannot be deleted.
    private static func account(
        _ isNew: Bool, _ accounts: SuiteAccounts, _ test: TestContext
    ) async throws(Stop) -> Int64? {
        guard isNew else {
            test.skip("an account can be made", "createAccount", because: SkipReason.leavesAccount)
            return try await test.check("the account of an earlier run can be used again", "getAccount") {
                try await accounts.account(for: .balances)
            }
        }
        return try await test.check("an account can be made", "createAccount") {
            let made = try await accounts.make(.balances)
            try test.expectEqual(made.name, SuiteAccounts.Purpose.balances.name, "name")
            try test.expectEqual(made.features, [], "features")
            return made.id
        }
    }

    private static func executions(
        _ id: Int64, _ isNew: Bool, _ admin: Scheduler0, _ test: TestContext
    ) async throws(Stop) {
        try await test.check("a new account has 1000 executions, and more when given", "increaseExecutionCount") {
            let before = try await admin.getExecutionCount(id).executionCount
            if isNew { try test.expectEqual(before, 1000, "executions") }
            try test.expectEqual(
                try await admin.increaseExecutionCount(id, by: 500).newExecutionCount, before + 500, "newExecutionCount"
            )
            let read = try await test.counter({ try await admin.getExecutionCount(id) }) {
                $0.executionCount != before
            }
            try test.expectEqual(read.executionCount, before + 500, "the count that was written:")
            try test.expectEqual(read.accountID, id, "accountId")
            let reset = try test.require(read.nextResetDate?.instant, "nextResetDate")
            let created = try test.require(read.dateCreated?.instant, "dateCreated")
            let days = (reset - created).milliseconds / 86_400_000
            try test.expect(!isNew || (28...31).contains(days), "a reset in a month", found: "in \(days) days")
            try test.expectEqual(
                try await admin.increaseExecutionCount(id, by: 0).newExecutionCount, before + 500, "newExecutionCount")
        }
    }

    private static func tokens(
        _ id: Int64, _ isNew: Bool, _ admin: Scheduler0, _ test: TestContext
    ) async throws(Stop) {
        let balance = try await test.check("a new account has no tokens, and more when given", "addAccountTokens") {
            let before = try await admin.getAccountTokens(id).tokens
            if isNew { try test.expectEqual(before, 0, "tokens") }
            try test.expectEqual(try await admin.addAccountTokens(id, amount: 7).newBalance, before + 7, "newBalance")
            try test.expectEqual(try await admin.addAccountTokens(id, amount: 5).newBalance, before + 12, "newBalance")
            try await test.expectCounter(before + 12, after: [before, before + 7], "the tokens that were written:") {
                try await admin.getAccountTokens(id).tokens
            }
            try await test.expectCounter(before + 12, after: [before, before + 7], "the tokens beside the count:") {
                try await admin.getExecutionCount(id).tokens
            }
            return before + 12
        }
        guard let balance else { return }
        for (title, path, body) in [
            ("0 tokens", "tokens/add", ["amount": 0]), ("no tokens", "tokens/add", [:]),
            ("-1 tokens", "tokens/add", ["amount": -1]), ("tokens in words", "tokens/add", ["amount": "seven"]),
            ("-1 executions", "execution-count", ["count": -1]),
            ("half an execution", "execution-count", ["count": 0.5]),
        ] as [(String, String, JSON)] {
            try await test.check("\(title) cannot be added") {
                try test.expect(
                    try await test.raw("PUT", "/accounts/\(id)/\(path)", body, as: .client(admin)), status: 400)
                try test.expectEqual(try await admin.getAccountTokens(id).tokens, balance, "the tokens as they were:")
            }
        }
    }

    /// By now no value of the account is that of a new one, so that a reset shows.
    private static func otherValues(_ id: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        func values() async throws -> JSON {
            let (account, count) = try await (admin.getAccount(id), admin.getExecutionCount(id))
            return [
                "name": .string(account.name), "features": .array(account.features.map { .int($0.featureID) }),
                "executionCount": .int(count.executionCount), "tokens": .int(count.tokens),
            ]
        }
        try? await test.letCountersSettle(reading: values)
        let name = JSON.string(SuiteAccounts.Purpose.balances.name)
        for (operation, method, path, body, changed) in [
            ("addFeatureToAccount", "PUT", "/feature", ["featureId": 5], "features"),
            ("increaseExecutionCount", "PUT", "/execution-count", ["count": 1], "executionCount"),
            ("addAccountTokens", "PUT", "/tokens/add", ["amount": 1], "tokens"),
            ("updateAccount", "PUT", "", ["name": name], "name"),
            ("removeFeatureFromAccount", "DELETE", "/feature", ["featureId": 5], "features"),
        ] as [(String, String, String, JSON, String)] {
            try await test.check("\(operation) keeps the account's other values", operation) {
                let before = try await values()
                let response = try await test.raw(method, "/accounts/\(id)\(path)", body, as: .client(admin))
                guard response.status < 300 else { throw test.skipped(because: "the request failed") }
                try await test.letCountersSettle(reading: values)
                test.compare(
                    try await values(), before, by: Comparison(), "the other values to stay", response.source,
                    except: [changed])
            }
        }
    }

    private static func usage(_ id: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        try await test.check("a new account has used no AI", "getAIUsage") {
            let usage = try await admin.getAIUsage(id)
            try test.expectEqual(usage.accountID, id, "accountId")
            for (name, use) in [("prompt", usage.prompt), ("classify", usage.classify)] {
                let use = try test.require(use, name)
                test.expectField(use.used, 0, "\(name) used:")
                test.expectField(use.limit, 1000, "\(name) limit:")
                test.expectField(use.remaining, use.limit - use.used, "\(name) remaining:")
            }
        }
    }
}
