import CivilTime
import Testing
import WireJSON

@testable import MockCore

/// The default profile of the test packages and of `exec`.
@Suite struct RealisticProfileTests {
    private static let job: JSONObject = [
        "projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "0 0 9 * * *",
        "startDate": "2026-01-01T09:00:00Z",
    ]

    private func world(_ change: (inout WorldOptions) -> Void = { _ in }) throws -> TestWorld {
        try TestWorld {
            ($0.deliveries, $0.isForTests) = (.simulated, true)
            change(&$0)
        }
    }

    @discardableResult
    private func post(_ changes: JSONObject = [:], to test: TestWorld) -> HTTPResponse {
        var job = Self.job
        for (name, value) in changes { job[name] = value }
        return test.call("POST", "/jobs", [.object(job)])
    }

    @Test(arguments: Quirk.allCases.filter { $0.facts.reproduced == .from(.realistic) })
    func theLenientProfileWarnsOfWhatThisOneRefuses(_ quirk: Quirk) throws {
        // The scenarios read each task once.
        let lenient = try world { ($0.profile, $0.quirks) = (.lenient, ["task-events-first": false]) }
        let realistic = try world { $0.quirks = ["task-events-first": false] }
        #expect(try lenient.meet(quirk) != realistic.meet(quirk))
        #expect(lenient.differences.contains(quirk.warnedAs.name) == quirk.facts.isReported)
    }

    /// The world is at the start of 2026, and the real clock is a year later.
    @Test(
        arguments: [
            (["startDate": "2025-12-31T00:00:00Z"], .pastDatesRefused, 400, "warns"),
            (["startDate": "2026-01-01T00:00:00Z"], .pastDatesRefused, 400, "warns"),
            (["startDate": "2027-01-01T00:00:00Z"], .pastDatesRefused, 400, "warns"),
            (["startDate": "2026-12-31T23:59:01Z"], .pastDatesRefused, 400, "warns"),
            (["startDate": "2026-12-31T23:58:00Z"], .pastDatesRefused, 202, nil),
            (["startDate": "2027-01-01T00:00:05Z"], .pastDatesRefused, 202, nil),
            (["retryMax": 5], .retryMaxThree, 400, "warns"),
            (["spec": "0 9 * * MON"], .fiveFieldsRefused, 400, "warns"),
            (["spec": "0 9 * * *"], .cronSecondsFirst, 202, "fails"),
            (["startDate": .null], .firstRunAtOnce, 202, "warns"),
        ] as [(JSONObject, Quirk, Int, String?)])
    func aNewJob(changes: JSONObject, quirk: Quirk, status: Int, verdict: String?) throws {
        let test = try world()
        test.wall = try #require(Instant(rfc3339: "2027-01-01T00:00:00Z"))
        #expect(post(changes, to: test).status == status)
        #expect(test.verdicts(of: quirk) == [verdict].compactMap(\.self))
    }

    @Test func aDateThatIsPastOnlyForTheWorldWarnsAndCountsAsStarted() throws {
        let test = try world()
        try test.advance(by: "P10D")
        #expect(post(["startDate": "2026-01-05T09:00:00Z"], to: test).status == 202)
        #expect(test.verdicts(of: .pastDatesRefused) == ["warns"])
        #expect(test.explain(1, count: 1)["next"] == ["2026-01-11T09:00:00Z"])
    }

    @Test func aSeedIsNotRefused() throws {
        let job: JSON = ["spec": "0 9 * * MON", "retryMax": 9, "startDate": "2020-01-01T00:00:00Z"]
        let test = try world { $0.seed = .document(["jobs": [job]], name: "seed") }
        #expect(test.call("GET", "/jobs").data["total"] == 1)
    }

    @Test func theFiveFieldsOfAScheduledPromptFailTheTest() throws {
        let test = try world()
        let body: JSON = ["prompt": "Please send the report every Monday at 9am.", "createdBy": "me"]
        #expect(test.call("POST", "/ai/schedule", body).status == 201)
        #expect(test.verdicts(of: .cronSecondsFirst) == ["fails"])
        #expect(test.warning("cron-seconds-first")?["instead"]?.stringValue?.contains("`0 ` before") == true)
    }

    @Test(arguments: [
        ("post", 0), ("post post", 1), ("post list", 1), ("post list post", 1), ("post read", 0), ("post read read", 1),
        ("post post read read", 2), ("post read read post", 1), ("post find", 1),
        ("fault post", 1), ("post other-account", 0), ("post control", 1), ("post snapshot list restore", 0),
        ("tick post", 0), ("post second", 1), ("post delete-project", 0),
    ])
    func theNextListLacksANewJob(steps: String, listed: Int) throws {
        let test = try world()
        var task = ""
        for step in steps.split(separator: " ") {
            switch step {
            case "post": task = post(to: test).data.stringValue ?? ""
            case "list": test.call("GET", "/jobs")
            case "read": test.call("GET", "/async-tasks/\(task)")
            case "find": test.call("GET", "/jobs/1")
            case "fault": _ = test.control("PUT", "faults/slow", ["times": 1])
            case "other-account": test.call("GET", "/jobs", as: TestWorld.theOperator + [("X-Account-ID", "456")])
            case "control": _ = test.control("POST", "jobs", ["spec": "0 0 9 * * *"])
            case "snapshot": _ = test.control("PUT", "snapshots/a")
            case "restore": _ = test.control("POST", "snapshots/a/restore")
            case "tick": _ = test.control("PUT", "clock", ["mode": "ticking"])
            case "second": test.wall = test.wall + .seconds(1)
            default: test.call("DELETE", "/projects/123", ["deletedBy": "me"])
            }
        }
        let all = test.control("GET", "jobs").json["total"]
        let page = test.call("GET", "/jobs").data
        #expect(page["jobs"]?.arrayValue?.count == listed && page["total"]?.intValue == Int64(listed))
        #expect(test.call("GET", "/jobs").data["total"] == all)
        #expect(test.verdicts(of: .newJobsAreUnlisted) == [])
    }

    @Test func theProfileDecidesAtTheFirstLevelToo() throws {
        let test = try world { ($0.profile, $0.apiLevel) = (.realistic, .v1_0) }
        #expect(post(["startDate": "2020-01-01T00:00:00Z"], to: test).status == 400)
    }

    @Test func aMovedStartNamesTheRunThatStays() throws {
        let test = try world()
        post(["startDate": "2026-01-05T09:00:00Z"], to: test)
        _ = test.update(1, ["spec": "0 0 9 * * *", "startDate": "2026-01-07T09:00:00Z"])
        let found = test.world.shared.differences.takeNews().first { $0.difference.name == "planned-run-stays" }
        #expect(found?.difference.sentence.contains("stays at 2026-01-05T09:00:00Z") == true)
        #expect(test.explain(1, count: 1)["next"] == ["2026-01-05T09:00:00Z"])
    }

    @Test func readingEmptyAISettingsIsNoFinding() throws {
        let test = try world()
        #expect(test.call("GET", "/ai/settings").status == 200 && test.verdicts(of: .settingsWithoutModel) == [])
    }
}
