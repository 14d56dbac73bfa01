import Scheduler0API
import Scheduler0Client
import WireJSON

/// Features, and what they change. Read in source: server-behaviour 9.2.
enum FeatureScenario {
    static let scenario = Scenario("features", "list, grant and revoke features, and their effects") {
        test async throws(Stop) in
        try await test.check("all features are known by number and name", "listFeatures") {
            let features = try await test.client.listFeatures().sorted { $0.id < $1.id }
            try test.expectEqual(features.map(\.id), Feature.allCases.map(\.rawValue), "ids")
            try test.expectEqual(features.map(\.name), Feature.allCases.map(\.name), "names")
        }
        guard let admin = test.callers.admin else {
            return test.skip("features are given and taken", because: SkipReason.noAdmin)
        }
        guard let accounts = test.callers.accounts else {
            return test.skip("features are given and taken", because: SkipReason.noOwnAccount)
        }
        let made = try await test.check("all features can be removed from an account", "removeAllFeaturesFromAccount") {
            let id = try await accounts.account(for: .features)
            _ = try await admin.removeAllFeaturesFromAccount(id)
            return id
        }
        guard let id = made else { return }
        let executions = try? await Counter(test, settles: false) {
            try await test.unrecorded.callers.admin?.getExecutionCount(id).executionCount ?? 0
        }
        try await giveAndTake(id, admin, test)
        try await effects(id, admin, test, mayLag: executions?.mayLag(behind: [100_000]))
        try await sparesOtherAccounts(id, admin, test)
    }

    private static func held(_ id: Int64, _ admin: Scheduler0) async throws -> [Int64] {
        try await admin.getAccount(id).features.map(\.featureID).sorted()
    }

    private static func giveAndTake(_ id: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        try await test.check("a feature that is added twice is held once", "addFeatureToAccount") {
            for _ in 0..<2 {
                try test.expectEqual(try await admin.addFeatureToAccount(id, featureID: 5).featureID, 5, "featureId")
            }
            let features = try await admin.getAccount(id).features
            try test.expectEqual(features.map(\.featureID), [5], "features")
            test.expectField(features.first?.feature, Feature.teamMembers.name, "the name of the feature")
            test.expectField(features.first?.accountID, id, "the account of the feature")
        }
        try await test.check("a feature can be removed", "removeFeatureFromAccount") {
            try await admin.removeFeatureFromAccount(id, featureID: 5)
            try test.expectEqual(try await held(id, admin), [], "features")
        }
        try await test.check("removing a feature keeps the others", "removeFeatureFromAccount") {
            for feature: Int64 in [4, 5] { _ = try await admin.addFeatureToAccount(id, featureID: feature) }
            try await admin.removeFeatureFromAccount(id, featureID: 5)
            try test.expect(await held(id, admin).contains(4), "feature 4 to stay", found: "that it is gone")
        }
        try await test.check("all features can be added and removed at once", "addAllFeaturesToAccount") {
            _ = try await admin.addAllFeaturesToAccount(id)
            try test.expectEqual(try await held(id, admin), Feature.allCases.map(\.rawValue), "features")
            _ = try await admin.removeAllFeaturesFromAccount(id)
            try test.expectEqual(try await held(id, admin), [], "features")
        }
        for (method, operation) in [("PUT", "addFeatureToAccount"), ("DELETE", "removeFeatureFromAccount")] {
            for (body, status) in [
                ([:], 400), (["featureId": 0], 400), (["featureId": "x"], 400), (["featureId": 99], 404),
            ]
                as [(JSON, Int)]
            {
                try await test.check("\(operation) with \(body.text) is refused", operation) {
                    let answer = try await test.raw(method, "/accounts/\(id)/feature", body, as: .client(admin))
                    try test.expect(answer, status: status)
                }
            }
        }
    }

    /// Changes the features of one account while the home account holds feature 5.
    private static func sparesOtherAccounts(_ id: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        let home = test.home.account
        test.cleanup.add("feature 5 in account \(home)") {
            if try await held(home, admin).contains(5) { try await admin.removeFeatureFromAccount(home, featureID: 5) }
        }
        func check(_ operationID: String, _ change: () async throws -> Void) async throws(Stop) {
            try await test.check("\(operationID) leaves other accounts alone", operationID) {
                let (before, after): ([Int64], [Int64])
                do {
                    _ = try await admin.removeAllFeaturesFromAccount(home)
                    for account in [home, id] { _ = try await admin.addFeatureToAccount(account, featureID: 5) }
                    before = try await held(home, admin)
                    try await change()
                    after = try await held(home, admin)
                } catch { throw test.skippedForSetUp(error) }
                try test.expect(
                    after == before, "another account to keep its features", found: "\(after) instead of \(before)")
            }
        }
        try await check("addFeatureToAccount") { _ = try await admin.addFeatureToAccount(id, featureID: 4) }
        try await check("removeFeatureFromAccount") { try await admin.removeFeatureFromAccount(id, featureID: 5) }
        try await check("addAllFeaturesToAccount") { _ = try await admin.addAllFeaturesToAccount(id) }
        try await check("removeAllFeaturesFromAccount") { _ = try await admin.removeAllFeaturesFromAccount(id) }
    }

    private static func effects(_ id: Int64, _ admin: Scheduler0, _ test: TestContext, mayLag: Bool?) async throws(Stop)
    {
        func expectExecutions(settles: Bool? = nil, of add: () async throws -> Void) async throws {
            let counter = try await Counter(test, settles: settles) {
                try await admin.getExecutionCount(id).executionCount
            }
            try await add()
            let added = try await counter.change(expecting: 100_000)
            try test.expectEqual(counter.before &+ added, counter.before &+ 100_000, "executions")
        }
        func expectLimits(_ limit: Int64, after earlier: Int64) async throws {
            let usage = try await test.counter {
                try await admin.getAIUsage(id)
            } until: {
                $0.classify?.limit != earlier && $0.prompt?.limit != earlier
            }
            test.expectField(usage.classify?.limit, limit, "the classify limit")
            test.expectField(usage.prompt?.limit, limit, "the prompt limit")
        }
        try await test.check("feature 3 brings 100000 executions", "addFeatureToAccount") {
            try await expectExecutions(settles: mayLag) { _ = try await admin.addFeatureToAccount(id, featureID: 3) }
        }
        try await test.check("features 6 and 7 raise the AI limits", "getAIUsage") {
            for feature: Int64 in [6, 7] { _ = try await admin.addFeatureToAccount(id, featureID: feature) }
            try await expectLimits(100_000, after: 1_000)
        }
        try await test.check("removing features 6 and 7 lowers the AI limits again", "removeFeatureFromAccount") {
            for feature: Int64 in [6, 7] { try await admin.removeFeatureFromAccount(id, featureID: feature) }
            try await expectLimits(1_000, after: 100_000)
        }
        try await test.check("adding all features brings the executions of feature 3", "addAllFeaturesToAccount") {
            _ = try await admin.removeAllFeaturesFromAccount(id)
            try await expectExecutions { _ = try await admin.addAllFeaturesToAccount(id) }
        }
        try await test.check("adding executions leaves an inactive job inactive", "increaseExecutionCount") {
            var job = try await JobFixture(test).job()
            job.status = .inactive
            let id = try test.require(await test.made(by: test.client, [job]).first, "a job").id
            let before = try await test.client.getJob(id).status
            _ = try await admin.increaseExecutionCount(test.home.account, by: 1)
            try test.expectEqual(await test.client.getJob(id).status, before, "status")
        }
        try await test.check("feature 1 allows 15 retries", "createJobs") {
            let home = test.home.account
            var job = try await JobFixture(test).job()
            job.retryMax = 15
            _ = try await admin.addFeatureToAccount(home, featureID: 1)
            test.cleanup.add("feature 1 in account \(home)") {
                if try await held(home, admin).contains(1) {
                    try await admin.removeFeatureFromAccount(home, featureID: 1)
                }
            }
            let made = try await test.made(by: test.client, [job]).first
            try test.expectEqual(made?.retryMax, 15, "retryMax")
            let update = JobUpdate(keeping: job, by: test.author) { $0.retryMax = 14 }
            try test.expectEqual(
                await test.client.updateJob(made?.id ?? 0, update).retryMax, 14, "the updated retryMax")
        }
        try await test.check("feature 2 allows data of 1 MB", "createJobs") {
            let home = test.home.account
            guard test.callers.ownsHome else { return test.recorder.skipCheck(because: SkipReason.noOwnAccount) }
            let fixture = try await JobFixture(test)
            let large = fixture.job(data: String(repeating: "x", count: 100_000))
            test.cleanup.add("feature 2 in account \(home)") {
                if try await held(home, admin).contains(2) {
                    try await admin.removeFeatureFromAccount(home, featureID: 2)
                }
            }
            _ = try await admin.addFeatureToAccount(home, featureID: 2)
            let made = try await test.made(by: test.client, [large])
            try test.expectEqual(made.first?.data?.utf8.count, 100_000, "bytes of data:")
            let data = String(repeating: "y", count: 4_000)
            _ = try await test.client.updateJob(
                made.first?.id ?? 0, JobUpdate(keeping: large, by: test.author) { $0.data = data })
            try await admin.removeFeatureFromAccount(home, featureID: 2)
            try await test.refused(400, "100000") { () throws(Scheduler0Error) in
                try await test.client.createJobs([large])
            }
        }
    }
}
