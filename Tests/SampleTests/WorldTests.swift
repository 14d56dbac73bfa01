import Foundation
import Scheduler0Testing
import Synchronization
import TestTraits
import Testing

/// The calls of a world. `IntegrationTests/e2e/packages/test_swift_package.py` has the tests that must fail.
@Suite(.alone) struct WorldTests {
    private let daily = JobCreate(
        projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *", data: "tea",
        startDate: "2026-01-01T09:00:00Z", createdBy: "test")

    @MainActor @Test func aTestAndItsHandlerCanUseTheMainActor() async throws {
        var runs: [Timestamp?] = []
        try await withWorld { world in
            MainActor.assertIsolated()
            try await world.deliver { @MainActor webhook in runs.append(webhook.lastExecutionDateTime) }
            _ = try await world.client().createJobsAndWait([daily])
            try await world.advance(by: .days(2))
        }
        #expect(runs == [nil, "2026-01-01T09:00:00Z"])
    }

    @Test func aHandlerWaitsForTheTest() async throws {
        try await withWorld(.init(profile: .realistic)) { world in
            let calls = Mutex(0)
            try await world.deliver { _ in calls.withLock { $0 += 1 } }
            var job = daily
            job.startDate = nil
            _ = try await world.client().createJobs([job, job, job])
            try await Task.sleep(for: .milliseconds(20))
            #expect(calls.withLock { $0 } == 0)
            try await world.advance(by: .zero)
            #expect(calls.withLock { $0 } == 3)
        }
    }

    @Test func concurrentWorldsAreIsolated() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for count in 1...12 {
                group.addTask {
                    try await withWorld { world in
                        try await world.deliver { _ throws in #expect(try await world.jobs().count == count) }
                        _ = try await world.client().createJobsAndWait(Array(repeating: daily, count: count))
                        #expect(try await world.advance(by: .days(1)).succeeded == count)
                    }
                }
            }
        }
    }

    @Test func aFunctionIsStubbedAndItsCallsAreListed() async throws {
        let job: JSON = ["id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12, "kwargs": ["cup_size": 2]]
        var options = TestWorld.Options(seed: .document(["flaskJobs": [job]]))
        options.flask.timezone = "Asia/Tokyo"
        options.flask.jobDefaults = ["maxInstances": 2]
        try await withWorld(options) { world in
            try await world.function("tasks:tea", result: .raises, message: "no water", delay: .hours(36))
            #expect(try await world.advance(by: .days(2)).failed == 2)
            let call = try #require(try await world.functionCalls("tasks:tea").first)
            #expect(call.at == "2026-01-01T03:00:00Z" && call.kwargs == ["cup_size": 2])
            #expect(try await world.functionCalls().map(\.jobID.description) == ["flask:tea", "flask:tea"])
        }
    }

    @Test func anAdvanceWaitsForAWorker() async throws {
        let seed: JSON = [
            "extends": "quickstart", "executors": [["id": 457, "name": "laptop", "command": "true"]],
            "jobs": [["spec": "0 0 * * * *", "startDate": "2026-01-01T01:00:00Z", "executorId": 457]],
        ]
        var options = TestWorld.Options(seed: .document(seed))
        options.leaseTTL = .minutes(90)
        try await withWorld(options) { world in
            let start = try await world.now()
            let client = world.client()
            let worker = Task {
                for hour in 1...5 {
                    while try await world.now() < start + Double(hour) * 3600 { await Task.yield() }
                    let rows = try await client.pullLocalExecutorJobs(457).map {
                        LocalExecutionReport(jobID: $0.id, uniqueID: "run-\(hour)", state: .success)
                    }
                    _ = try await client.reportLocalExecutions(457, rows)
                }
            }
            #expect(try await world.advance(by: .hours(3), waitForWorkers: true).succeeded == 3)
            #expect(try await world.advance(to: "2026-01-01T05:00:00Z", waitForWorkers: true).succeeded == 2)
            try await worker.value
            #expect(try await world.advance(by: .hours(2)).failed == 1)
        }
    }

    @Test func aLostFieldIsNamed() async throws {
        struct Short: Encodable {
            let id: Int64
            let dateCreated: Date?
        }
        try await withWorld(.init(seed: .document(["extends": "full"]))) { world in
            let project = try await world.client().getProject(5_000_000_021)
            try await world.checkDecoded(try await world.client().listJobs())
            let short = Short(id: project.id, dateCreated: project.dateCreated?.date)
            let failure = await #expect(throws: TestWorld.Failure.self) {
                try await world.checkDecoded(short, request: 1, ignore: ["accountId"])
            }
            let named = ["/data/name", "dateCreated", "accountId"].map { failure?.description.contains($0) }
            #expect(named == [true, false, false])
            var message = ""
            do { try await world.checkDecoded(short, request: 1, ignore: []) } catch { message = "\(error)" }
            let place = "\(#fileID):\(#line - 1)"
            #expect(message.hasSuffix("\nchecked at \(place)"))
        }
    }

    @Test func foundationsYear1IsAnUnsetDate() async throws {
        try await withWorld(.init(seed: .document(["extends": "full"]), profile: .server)) { world in
            _ = try await world.client().getJob(5_000_000_042)
            let failure = await #expect(throws: TestWorld.Failure.self) {
                try await world.checkDecoded(["endDate": Date.distantPast, "dateCreated": .now])
            }
            #expect(["dateCreated", "endDate"].map { failure?.description.contains($0) } == [true, false])
        }
    }

    @Test func aHandlerChoosesTheStatus() async throws {
        try await withWorld { world in
            let job = TestWorld.JobID(try await world.api.createJobsAndWait([daily])[0].id)
            try await world.deliver(path: "/hook", secret: "s3") { webhook in
                #expect([webhook.method, webhook.target, webhook.secret] == ["POST", "/hook", "s3"])
            }
            #expect(try await world.run(job).state == .success)
            try await world.deliver { _ in throw TestWorld.Rejection(status: 401) }
            try await world.run(job)
            try await world.deliver { _ in throw CancellationError() }
            try await world.run(job)
            #expect(try await world.deliveries().map(\.status) == [200, 401, 500])
        }
    }

    @Test func anAggregatedWebhookOfAnotherSeedCallsTheHandlerForEachJob() async throws {
        let job: JSON = ["projectId": 1, "executorId": 1, "spec": "0 0 9 * * *"]
        let executor: JSON = [
            "id": 1, "name": "All", "type": "webhook_url", "webhookUrl": "http://127.0.0.1:1/all",
            "payloadAggregation": true,
        ]
        let seed: JSON = [
            "accounts": [["id": 7, "name": "Seven"]], "projects": [["id": 1, "name": "One"]], "executors": [executor],
            "jobs": [job, job],
        ]
        try await withWorld(.init(seed: .document(seed))) { world in
            let ids = Mutex<[Int64]>([])
            try await world.deliver { webhook in ids.withLock { $0.append(webhook.job.id) } }
            try await world.advance(by: .days(1))
            #expect(ids.withLock { $0 } == [1, 2])
            #expect(try await world.deliveries().map(\.jobIDs) == [[1, 2]])
        }
    }

    @Test func webhooksGoToABaseURL() async throws {
        try await withWorld { receiving in
            let sink = receiving.sink("other world")
            try await sink.respond(with: 500, 200)
            try await withWorld { world in
                try await world.deliver(to: sink.url, path: "/hook")
                _ = try await world.client().createJobsAndWait([daily])
                #expect(try await world.advance(by: .days(2)).failed == 1)
            }
            #expect(try await sink.wait(for: 2).map(\.method) == ["POST", "POST"])
            let error = await #expect(throws: TestWorld.Failure.self) { try await sink.wait(for: 3, within: .zero) }
            #expect(error?.description.contains("received 2 of 3 requests") == true)
        }
    }

    @Test(arguments: [TestWorld.Profile.documented, .server], ["2026-01-05T14:00:00Z", "2026-07-05T14:00:00Z"])
    func aStartInTheJobsZoneIsOnTime(profile: TestWorld.Profile, start: String) async throws {
        try await withWorld(.init(profile: profile)) { world in
            let zone = try #require(Zone(identifier: "America/New_York"))
            let date = try #require(Timestamp(text: start).date)
            try await world.freeze(at: Timestamp(date - 60))
            _ = try await world.client().createJobsAndWait([
                JobCreate(
                    projectID: 123, timezone: zone.identifier, executorID: 456, startDate: Timestamp(date, in: zone),
                    createdBy: "me")
            ])
            #expect(try await world.jobs().map(\.next?.date) == [date])
            #expect(try await world.advance(to: Timestamp(date)).stopped.map(\.reason) == [.completed])
            #expect(try await world.now() == date)
        }
    }

    @Test func differencesAreListedForTheWorldAndForEachRequest() async throws {
        try await withWorld { world in
            var job = daily
            job.spec = "0 9 * * *"
            _ = try await world.client().createJobs([job])
            #expect(try await world.differences().map(\.name).contains("cron-seconds-first"))
            #expect(try await world.requests().flatMap(\.differences).map(\.name).contains("cron-seconds-first"))
        }
    }

    @Test func theSameFaultCanBeListedTwice() async throws {
        let faults: [TestWorld.Fault] = [
            .status(503).times(1).where(operation: "listJobs").where(method: "GET"),
            .status(500).after(1).every(1).chance(1).lasting(.hours(1)).where(path: "/projects"),
        ]
        try await withWorld(.init(faults: faults)) { world throws in
            for _ in 1...2 {
                _ = try? await world.client().listProjects()
                _ = try? await world.client().listJobs()
            }
            #expect(try await world.requests().map(\.status) == [200, 503, 500, 200])
        }
    }

    @Test func everyFaultOfTheCatalogueHasATypedForm() async throws {
        let second = Span.seconds(1)
        try await withWorld(.init(acceptDifferences: ["unused"])) { world in
            let faults: [TestWorld.Fault] = [
                .gatewayPage, .keyRevoked, .reset, .garbage, .stall, .closedKeepAlive,
                .status(503, body: "busy", retryAfterSeconds: 1), .slow(delay: second, jitter: second), .cut(bytes: 1),
                .drip(bytes: 1, delay: second), .starting, .leaderNotReady, .noLeader, .writeFailure, .leaderChange,
                .aiQuotaUsed, .noCredits, .classifierDown, .follower(leader: world.baseURL), .modelsFail(models: 1),
                .taskStuck, .taskRepeated, .missedRun, .duplicateRun, .lostResult, .webhookTimeout, .webhookRefused,
                .taskFails(output: "full"), .lateRun(by: second), .webhookStatus(500), .webhookSlow(delay: second),
                .taskUnfinished, .jobGone, .webhookTwice, .webhookOverlap, .wrongSecret, .webhookEarly, .webhookLate,
                .webhookNewField, .otherJobs(count: 1), .preciseDates, .newField,
            ]
            for fault in faults { try await world.fault(fault) }
            let catalogue = try #require(await world.call("GET", "faults/catalog")["faults"]?.arrayValue)
            #expect(Set(faults.map(\.name)) == Set(catalogue.compactMap { $0["name"]?.stringValue }))
            try await world.endFaults()
            #expect(try await world.call("GET", "faults")["faults"] == [])
        }
    }

    @Test func aResetRestoresTheOptionsAndKeepsTheHandler() async throws {
        let job: JSON = ["projectId": 123, "executorId": 456, "spec": "0 0 9 * * *"]
        let seed: JSON = ["extends": "quickstart", "jobs": [job]]
        let start: Timestamp = "2026-06-01T00:00:00Z"
        try await withWorld(.init(seed: .document(seed), now: start, faults: [.status(503).times(1)])) { world in
            try await world.deliver { _ in throw TestWorld.Rejection(status: 418) }
            for _ in 1...2 {
                #expect(try await world.now() == start.date)
                await #expect(throws: Scheduler0Error.self) { try await world.client().listJobs() }
                _ = try await world.client().createJobsAndWait([daily])
                try await world.advance(by: .days(1))
                #expect(try await world.deliveries().map(\.status) == [418, 418])
                try await world.reset()
            }
        }
    }

    @Test func aWorldEndsWithItsTest() async throws {
        let world = try await withWorld { $0 }
        let error = await #expect(throws: TestWorld.Failure.self) { try await world.jobs() }
        #expect(error?.status == 410)
    }
}
