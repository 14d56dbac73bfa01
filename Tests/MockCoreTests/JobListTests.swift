import CivilTime
import MockCore
import TestTraits
import Testing
import WireJSON

/// Checks the control operations with which the web UI lists, creates and changes jobs.
@Suite struct JobListTests {
    private func row(_ test: TestWorld, _ id: Int64) throws -> JSON {
        let rows = try #require(test.control("GET", "jobs").json["jobs"]?.arrayValue)
        return try #require(rows.first { $0["id"] == .int(id) })
    }

    @Test(.without("first-run-at-once")) func aJobCreatedWithoutAKeyShowsItsScheduleAndLastRun() throws {
        let test = try TestWorld()
        let made = test.control("POST", "jobs", ["spec": "30 9 * * 1-5", "data": "tea", "timezone": "Europe/Berlin"])
        #expect(made.status == 201)
        #expect(made.json["words"] == "at 09:30 on weekdays")
        #expect(made.json["next"] == "2026-01-01T08:30:00Z")
        #expect(test.get(1)["data"] == "tea")
        try test.advance(by: "P1D")
        #expect(try row(test, 1)["last"] == ["at": "2026-01-01T08:30:00Z", "state": "success", "attempts": 1])
    }

    @Test(arguments: [
        ([#"{"type":"a","id":1}"#, #"{"type":"a","id":2}"#], ["id: 1", "id: 2"]),
        (
            [
                #"{"type":"a","user":1}"#, #"{"type":"a","user":2}"#, #"{"type":"b","bill":1}"#,
                #"{"type":"b","bill":2}"#,
            ],
            ["user: 1, type: a", "user: 2, type: a", "bill: 1, type: b", "bill: 2, type: b"]
        ),
    ])
    func aLabelHasWhatTellsAJobFromTheOthers(data: [String], labels: [String]) throws {
        let test = try TestWorld()
        let jobs = data.map { test.soundJob(["data": .string($0)]) }
        #expect(try jobs.map { try row(test, $0)["label"]?.stringValue } == labels)
    }

    @Test func aJobThatAPutHasPausedStaysSoWhenTheQuotaIsLifted() throws {
        let test = try TestWorld { ($0.deliveries, $0.executionQuota) = (.simulated, .runs(1)) }
        let jobs = [test.soundJob(), test.soundJob()]
        try test.advance(by: "P3D")
        #expect(test.update(jobs[0], ["status": "inactive"]).status == 200)
        _ = test.control("PUT", "settings", ["executionQuota": 1000])
        #expect(jobs.map { test.get($0)["status"] } == ["inactive", "active"])
    }

    @Test func anInvalidJobIsRejectedWithTheAPIsMessage() throws {
        let test = try TestWorld()
        let refused = test.control("POST", "jobs", ["spec": "61 9 * * *"])
        #expect(refused.status == 400 || refused.status == 422)
        #expect(refused.json["error"]?.stringValue?.contains("61 9 * * *") == true, "\(refused.text)")
        #expect(test.control("POST", "jobs", ["spec": "0 9 * * *", "executorId": 99]).status == 404)
        #expect(test.control("GET", "jobs").json["total"] == 0)
        #expect(try TestWorld { $0.seed = .empty }.control("POST", "jobs", ["spec": "0 9 * * *"]).status == 409)
    }

    @Test func aJobCanBePausedResumedAndRescheduled() throws {
        let test = try TestWorld()
        let job = test.job(["spec": "0 9 * * *"])
        #expect(test.control("PUT", "jobs/\(job)", ["status": "inactive"]).json["reason"] == "inactive")
        #expect(try test.advance(by: "P1D")["fired"] == 0)
        let resumed = test.control("PUT", "jobs/\(job)", ["status": "active", "spec": "0 10 * * *"])
        #expect(resumed.json["next"] == "2026-01-02T10:00:00Z")
        #expect(test.control("PUT", "jobs/77", ["status": "active"]).status == 404)
    }

    /// Under the profile of the real server the first of five fields is the second.
    @Test(arguments: [
        ("@every 90s", "@every 90s", false), ("@daily", "at 00:00 every day", false),
        ("0 0 9 * * *", "at 09:00 every day", false), ("0 30 9 * *", "at 09:30 every day", true),
        ("30 0 9 * * *", "30 0 9 * * *", false), ("*/10 * * * * *", "every 10 seconds", false),
        ("0 9 13 * 5", "0 9 13 * 5", false),
    ])
    func specsAreDescribedInEnglishWherePossible(_ spec: String, _ words: String, _ asServer: Bool) throws {
        let test = try TestWorld { if asServer { $0.profile = .server } }
        #expect(test.control("POST", "jobs", ["spec": .string(spec)]).json["words"] == .string(words))
    }

    @Test func flaskJobsAreListedAndCanBePaused() throws {
        let test = try TestWorld()
        let body = #"{"id":"a b","func":"m:f","trigger":"interval","seconds":5400}"#
        let call = HTTPRequest(method: "POST", path: "/scheduler/jobs", body: Array(body.utf8))
        #expect(test.world.handleFlask(call, wall: test.wall).status == 200)
        let row = try #require(test.control("GET", "jobs").json["jobs"]?[0])
        #expect(row["id"] == "flask:a b")
        #expect(row["words"] == "every 90 minutes")
        let pause = test.control("PUT", "jobs/flask:a%20b", ["status": "inactive"])
        #expect(pause.json["reason"] == "inactive", "\(pause.text)")
        #expect(try test.advance(by: "PT1H")["fired"] == 0)
    }

    /// The API itself cannot name such a job in a path.
    @Test func aJobWithASlashInItsIdIsPaused() throws {
        let test = try TestWorld()
        _ = test.flask("POST", "/jobs", ["id": "a/b", "func": "m:f", "trigger": "interval", "hours": 1])
        #expect(test.control("PUT", "jobs/flask:a%2Fb", ["status": "inactive"]).json["reason"] == "inactive")
        #expect(try test.advance(by: "PT3H")["fired"] == 0)
        #expect(test.control("PUT", "jobs/flask:a%2Fb", ["status": "active"]).json["next"] == "2026-01-01T03:00:00Z")
        #expect(test.control("PUT", "jobs/flask:a%2Fc", ["status": "active"]).status == 404)
    }
}

@Suite struct TimelineTests {
    private func timeline(_ test: TestWorld, _ from: String, _ to: String, step: Int, jobs: String = "") -> JSON {
        var query = [(name: "from", value: from), (name: "to", value: to), (name: "step", value: "\(step)")]
        if !jobs.isEmpty { query.append((name: "jobs", value: jobs)) }
        return test.control("GET", "timeline", query: query).json
    }

    @Test(.without("first-run-at-once", "retries-of-retries")) func closeRunsWithTheSameOutcomeMergeIntoOneMark() throws
    {
        let test = try TestWorld()
        let job = test.job(["spec": "*/5 8-17 * * *", "executorId": .int(test.webhook()), "retryMax": 1])
        var calls = 0
        try test.advance(by: "PT12H") { _ in
            calls += 1
            // The first run fails both attempts, and the second run fails only its first.
            return calls > 3
        }
        let day = timeline(test, "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z", step: 600_000)
        let marks = try #require(day["lanes"]?[0]?["marks"]?.arrayValue)
        #expect(marks.map { $0["state"] } == ["failed", "retried", "success", "planned"])
        #expect(marks.map { $0["runs"] } == [1, 1, 47, 71])
        #expect(marks[2]["until"] == "2026-01-01T12:00:00Z")
        #expect(marks[3]["until"] == "2026-01-01T17:55:00Z")
        #expect(
            timeline(test, "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z", step: 1000, jobs: "\(job)")["lanes"]?[0]?[
                "marks"]?.arrayValue?.count == 120)
        #expect(timeline(test, "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z", step: 1000, jobs: "9")["lanes"] == [])
    }

    @Test(.without("first-run-at-once")) func denseRunsHaveExactBoundsButNoCount() throws {
        let test = try TestWorld()
        test.job(["spec": "* * 8-9 * * *"])
        let marks = timeline(test, "2026-01-01T00:00:00Z", "2026-01-03T00:00:00Z", step: 3_600_000)["lanes"]?[0]?[
            "marks"]
        #expect(
            marks == [
                ["state": "planned", "at": "2026-01-01T08:00:00Z", "until": "2026-01-01T09:59:59Z", "runs": nil],
                ["state": "planned", "at": "2026-01-02T08:00:00Z", "until": "2026-01-02T09:59:59Z", "runs": nil],
            ])
    }

    @Test func idlePeriodsAndClockChangesAreReported() throws {
        let test = try TestWorld()
        test.job(["spec": "0 9 * * *", "timezone": "Europe/Berlin"])
        let spring = timeline(test, "2026-03-28T00:00:00Z", "2026-03-31T00:00:00Z", step: 60_000)
        #expect(spring["shifts"] == [["at": "2026-03-29T01:00:00Z", "timezone": "Europe/Berlin", "minutes": 60]])
        #expect(spring["idle"]?[0] == ["from": "2026-03-28T08:00:00Z", "to": "2026-03-29T07:00:00Z"])
        #expect(test.control("GET", "timeline", query: [(name: "to", value: "2025-01-01T00:00:00Z")]).status == 400)
    }

    @Test func flaskFunctionCallsAppearAsRuns() throws {
        let test = try TestWorld()
        _ = test.flask("POST", "/jobs", ["id": "tea", "func": "m:f", "trigger": "interval", "hours": 1])
        try test.advance(by: "PT2H")
        #expect(test.control("PUT", "functions/m:f", ["result": "raises", "message": "no tea left"]).status == 200)
        try test.advance(by: "PT1H")
        let lane = timeline(test, "2026-01-01T00:00:00Z", "2026-01-01T05:00:00Z", step: 3_600_000)["lanes"]?[0]
        #expect(lane?["jobId"] == "flask:tea")
        let marks = try #require(lane?["marks"]?.arrayValue)
        #expect(marks.map { $0["state"] } == ["success", "failed", "planned"])
        #expect(marks.map { $0["runs"] } == [2, 1, 2])
    }

    @Test func restoringASnapshotRestoresItsPastRuns() throws {
        let test = try TestWorld()
        test.job(["spec": "0 * * * *"])
        #expect(test.control("PUT", "snapshots/a").status == 201)
        try test.advance(by: "PT5H30M")
        func ran() -> Int64? {
            timeline(test, "2026-01-01T00:00:00Z", "2026-01-01T05:30:00Z", step: 86_400_000)["lanes"]?[0]?["marks"]?
                .arrayValue?.first { $0["state"] == "success" }?["runs"]?.intValue
        }
        #expect(ran() == 6)
        #expect(test.control("POST", "snapshots/a/restore").status == 204)
        #expect(ran() == 1)
        try test.advance(by: "PT1H30M")
        #expect(ran() == 2)
    }
}

@Suite struct SentenceTests {
    @Test func recognisedPhrasesAreReturnedWithTheirOffsets() throws {
        let test = try TestWorld()
        let read = test.control(
            "POST", "sentence", ["text": "🫖 tea every weekday at 9am", "timezone": "Europe/Berlin"]
        ).json
        // Offsets are in UTF-16 units, as in JavaScript, so the teapot counts as two.
        #expect(
            read["spans"] == [
                ["from": 7, "to": 20, "means": "Monday to Friday"], ["from": 21, "to": 27, "means": "09:00"],
            ])
        #expect(read["cronExpression"] == "0 9 * * 1-5")
        #expect(read["next"]?[0] == "2026-01-01T08:00:00Z")
        #expect(read["next"]?.arrayValue?.count == 5)
        // The returned job can be created without changes.
        let job = try #require(read["jobs"]?[0])
        #expect(test.control("POST", "jobs", job).json["next"] == "2026-01-01T08:00:00Z")
        #expect(job["spec"] == "0 0 9 * * 1-5")
    }

    @Test func aOneTimeSentenceGivesAJobWithOneRun() throws {
        let test = try TestWorld()
        let read = test.control("POST", "sentence", ["text": "remind me tomorrow at 3pm"]).json
        #expect(read["next"] == ["2026-01-02T15:00:00Z"])
        #expect(test.control("POST", "jobs", read["jobs"]?[0]).json["next"] == "2026-01-02T15:00:00Z")
    }

    @Test func aCronSpecIsAcceptedInPlaceOfASentence() throws {
        let read = try TestWorld().control("POST", "sentence", ["text": "30 9 * * 1-5"]).json
        #expect(read["spans"] == [["from": 0, "to": 12, "means": "at 09:30 on weekdays"]])
        #expect(read["next"]?[0] == "2026-01-01T09:30:00Z")
        #expect(read["jobs"] == [["timezone": "UTC", "spec": "0 30 9 * * 1-5", "startDate": "2026-01-01T09:30:00Z"]])
    }

    @Test(arguments: [
        "every weekday at 9am", "every 5 minutes", "every hour", "at 9am and 5:30pm every day", "tomorrow at 3pm",
        "30 9 * * 1-5", " 30  9 1 * * ", "0 30 9 * * *", "@daily", "@every 90m",
    ])
    func jobsFromASentenceRunAsPreviewedAndCauseNoDifference(text: String) throws {
        let test = try TestWorld()
        let read = test.control("POST", "sentence", ["text": .string(text), "timezone": "Europe/Berlin"]).json
        let jobs = try #require(read["jobs"]?.arrayValue)
        let next = jobs.map { test.control("POST", "jobs", $0).json["next"] }
        #expect(next.contains(try #require(read["next"]?[0])))
        #expect(test.control("GET", "differences").json["differences"] == [])
    }

    @Test func aScheduleThatCronCannotExpressGets422WithAReason() throws {
        let refused = try TestWorld().control("POST", "sentence", ["text": "every other Friday"])
        #expect(refused.status == 422)
        #expect(refused.json["error"]?.stringValue?.isEmpty == false)
        #expect(try TestWorld().control("POST", "sentence", ["text": "a", "timezone": "Mars"]).status == 400)
    }
}
