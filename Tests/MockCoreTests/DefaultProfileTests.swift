import CivilTime
import Testing
import WireJSON

@testable import MockCore

@Suite struct DefaultProfileTests {
    /// A new quirk fails this test until it is listed with its class.
    private static let classes: [Quirk.Treatment: String] = [
        .harms: """
        cron-seconds-first endless-cron-search finished-jobs-crash-server reports-crash-server
        running-jobs-are-requeued
        """,
        .harmsAboveFirstLevel: "cleanup-retires-jobs update-replaces-job",
        .reproducedInTests: "deleted-jobs-readable new-jobs-are-unlisted outcomes-have-no-identity pull-lists-inactive-jobs",
        .refusedInProduction: """
        account-header-everywhere executor-required job-creator-required past-dates-refused
        retry-max-three scopes-required spec-immutable update-needs-project
        """,
        .contradicted: """
        backups-belong-to-system hourly-analytics no-leases patch-needs-trigger platform-models-cost prompts-cost-no-token
        settings-without-model snake-case-settings-only
        """,
        .unseen: """
        empty-page-is-null executions-never-renewed followers-answer-twice
        months-of-thirty-days prompt-sizes-last restore-keeps-clock unusual-clock-changes
        """,
        .violatesDocument: """
        double-body negative-limit-breaks-off negative-retries-accepted null-breaks-off
        """,
        .reproduced: """
        any-executor-type any-path-is-restored any-report-state archived-authenticates attempts-are-paid
        attempts-keep-their-request blank-prompts-pass body-id-wins cluster-faults-are-server-errors
        cron-library-syntax cron-search-five-years dates-keep-offset dates-need-offset deleted-executors-work
        deleted-jobs-come-back deleted-owners-accepted deleting-twice-succeeds empty-executor-list-is-short
        empty-list-unchecked error-objects executor-list-errors-are-server-errors executor-update-answers-first
        executor-update-clears executor-update-needs-type failed-schedules-count feature-three-requeues-jobs
        fifty-executions-a-page finished-jobs-are-rewritten finishing-sets-date-modified first-run-at-once
        first-run-at-start-date idle-jobs-stay-idle last-execution-unset local-jobs-log-first-run
        missing-account-is-server-error model-names-keep-spaces negative-offsets-unchecked new-executors-are-trimmed
        no-allow-header order-by-modified-by-fails order-direction-ignored plaintext-secret-only planned-run-stays
        platform-is-bedrock project-syntax-is-bad-request projects-lose-authors prompt-limits-are-server-errors
        prompt-limits-in-bytes prompt-search-ignores-case quota-checked-after-attempt repeated-hour-runs-twice
        report-times-need-offset reported-jobs-stay-active retries-of-retries runs-after-end-date
        scheduler-never-recovers strict-job-decoding strict-time-windows system-account-unchecked task-events-first
        tasks-echo-jobs test-invoke-retries test-jobs-are-bare ties-by-ascending-id trailing-text-ignored
        unknown-accounts-unchecked unknown-credential-is-bad-request unknown-executor-delete-is-bad-request
        unknown-executor-is-zero unknown-features-removed unknown-nodes-removed update-checks-admin-scope
        update-skips-zero-values update-stores-read-only-fields zero-dates zero-is-a-value zero-limit-refused
        zulu-dates-are-local
        """,
    ]

    @Test(arguments: Quirk.Treatment.allCases) func everyQuirkHasItsClass(_ treatment: Quirk.Treatment) {
        let listed = Self.classes[treatment, default: ""].split(whereSeparator: \.isWhitespace).map(String.init)
        #expect(Quirk.allCases.filter { $0.treatment == treatment }.map(\.name).sorted() == listed)
    }

    private func world(_ change: (inout WorldOptions) -> Void = { _ in }) throws -> TestWorld {
        try TestWorld {
            ($0.profile, $0.assumesLevel, $0.deliveries) = (.realistic, true, .simulated)
            change(&$0)
        }
    }

    private func standings(_ test: TestWorld, of quirk: Quirk) -> [Difference.Standing] {
        test.world.shared.differences.takeNews().map(\.difference).filter { $0.name == quirk.name }.map(\.standing)
    }

    @Test(
        arguments: Quirk.allCases.filter {
            [.harms, .harmsAboveFirstLevel, .refusedInProduction].contains($0.treatment) && !$0.isWarningOnly
        })
    func whatProductionRefusesIsGraveUnlessTheLevelIsTheFirst(_ quirk: Quirk) throws {
        // The scenarios read each task once.
        let assumed = try world { $0.quirks = ["task-events-first": false] }
        let first = try world { ($0.quirks, $0.apiLevel) = (["task-events-first": false], .v1_0) }
        _ = (try assumed.meet(quirk), try first.meet(quirk))
        #expect(standings(assumed, of: quirk) == [.grave])
        #expect(standings(first, of: quirk) == [quirk.treatment == .harms ? .grave : .usual])
    }

    @Test func aReproducedQuirkIsNamedAndIsNoDifference() throws {
        let test = try world()
        let response = test.call("GET", "/executors/99")
        #expect(response.status == 200 && test.differences == [])
        let names = response.headers.first { $0.name == "X-Mock-Quirks" }?.value
        #expect(names == "unknown-executor-is-zero, zero-dates")
    }

    private static let job: JSONObject = [
        "projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "0 0 9 * * *",
    ]

    @Test(arguments: [(nil, 1), ("PT1H", 2)] as [(String?, Int64)])
    func aTaskThatIsReadLateHasEnded(wait: String?, state: Int64) throws {
        let test = try world()
        let task = test.call("POST", "/jobs", [.object(Self.job)]).data.stringValue ?? ""
        if let wait { try test.advance(by: wait) }
        #expect(test.call("GET", "/async-tasks/\(task)").data["state"]?.intValue == state)
    }

    @Test(arguments: [Profile.realistic, .server], [nil, "2020-01-01T09:00:00Z"] as [JSON?])
    func aSeedsJobCountsAsStarted(profile: Profile, start: JSON?) throws {
        var job = Self.job
        job["startDate"] = start
        let test = try world {
            ($0.profile, $0.seed) = (
                profile, .document(["extends": "quickstart", "jobs": [.object(job)]], name: "seed")
            )
        }
        _ = test.control("PUT", "settings", ["quirks": ["zero-dates": false]])
        let listed = test.control("GET", "jobs").json["jobs"]?[0]
        #expect(listed?["last"] == .some(.null) && listed?["next"]?.stringValue?.hasSuffix("T09:00:00Z") == true)
    }

    @Test func ourOwnResumeQueuesAJobAgain() throws {
        let test = try world()
        _ = test.call("POST", "/jobs", [.object(Self.job)])
        _ = test.control("PUT", "jobs/1", ["status": "inactive"])
        try test.advance(by: "P2D")
        #expect(test.control("PUT", "jobs/1", ["status": "active"]).json["next"]?.stringValue != nil)
    }

    @Test func aSpecOfFiveFieldsFromTheMockItselfOnlyWarns() throws {
        let test = try world()
        var job = Self.job
        job["spec"] =
            test.call("POST", "/prompt", ["prompt": "Send the report every day at 9am"]).data[0]?["cronExpression"]
        _ = test.call("POST", "/jobs", [.object(job)])
        #expect(standings(test, of: .cronSecondsFirst) == [.usual])
    }

    /// The documentation rejects the hour 30, so the last spec was written for the real server.
    @Test(
        arguments: [("0 9 * * *", [.reproducedHarm]), ("0 0 9 * * *", []), ("0 30 9 * *", [.announced])]
            as [(JSON, [Difference.Standing])])
    func aSpecThatRunsAtOtherTimesIsGraveUnderTheServersProfileToo(spec: JSON, found: [Difference.Standing]) throws {
        let test = try world { $0.profile = .server }
        var job = Self.job
        job["spec"] = spec
        #expect(test.call("POST", "/jobs", [.object(job)]).status == 202)
        #expect(standings(test, of: .cronSecondsFirst) == found)
    }

    @Test func aRenewalNeverLowersTheCount() throws {
        let test = try world {
            $0.seed = .document(
                ["extends": "quickstart", "accounts": [["id": 123, "executionCount": 11_000]]], name: "seed")
        }
        try test.advance(by: "P40D")
        #expect(
            test.control("GET", "state").json["accounts"]?.arrayValue?.first { $0["id"] == 123 }?["executionCount"]
                == 11_000)
    }
}
