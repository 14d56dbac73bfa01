import CivilTime
import MockCore
import TestTraits
import Testing
import WireJSON

/// Checks forecasts, advances to the next run, manual runs and the ticking clock.
/// Documented: product decisions, `clock`, `schedule`, `jobs/<id>/run`.
@Suite struct TimeControlTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private func advance(_ body: JSON) throws -> JSON {
        try test.world.beginAdvance(body.serialized(), wall: test.wall)
        while true {
            let step = test.world.stepAdvance()
            for delivery in test.world.takeDeliveries() {
                test.world.settle(delivery.id, succeeded: true, wall: test.wall)
            }
            if case .finished(let response) = step { return response.json }
        }
    }

    @Test func advancingByNextStopsAtTheNthRunTime() throws {
        test.job(["spec": "0 9 * * *"])
        test.job(["spec": "30 9 * * *"])
        test.job(["spec": "30 9 * * 4"])
        #expect(try advance(["next": 1])["to"] == "2026-01-01T09:00:00Z")
        // Two jobs at one instant are one step.
        let day = try advance(["next": 2])
        #expect(day["to"] == "2026-01-02T09:00:00Z")
        #expect(day["fired"] == 3)
    }

    @Test func advancingByNextGets409WithoutAPlannedRun() throws {
        let refusal = #expect(throws: ControlError.self) { try advance(["next": 1]) }
        #expect(refusal?.status == 409)
        #expect(refusal?.error == "no job has a next run")
    }

    @Test func aDryRunSaysWhatWouldRunAndMovesNothing() throws {
        let often = test.job(["spec": "0 * * * *"])
        let once = test.job(["startDate": "2026-01-01T05:30:00Z"])
        let before = test.control("GET", "state").text
        let body: JSON = ["by": "PT6H", "dryRun": true]
        let would = test.control("POST", "clock/advance", body).json
        #expect(
            would == [
                "from": "2026-01-01T00:00:00Z", "to": "2026-01-01T06:00:00Z", "fired": 7,
                "jobs": [
                    [
                        "jobId": .int(often), "fired": 6, "first": "2026-01-01T01:00:00Z",
                        "last": "2026-01-01T06:00:00Z",
                    ],
                    ["jobId": .int(once), "fired": 1, "first": "2026-01-01T05:30:00Z", "last": "2026-01-01T05:30:00Z"],
                ],
            ])
        #expect(test.control("GET", "state").text == before)
        #expect(try advance(["by": "PT6H"])["fired"] == 7)
    }

    /// The account has a thousand runs: a dry run that promised more would be wrong.
    @Test func aUsedUpQuotaIsForecastAndItsStoppedJobsAreReported() throws {
        let minutely = test.job(["spec": "* * * * *"])
        let daily = test.job(["spec": "0 23 * * *"])
        let would = test.control("POST", "clock/advance", ["by": "P1D", "dryRun": true]).json
        let did = try advance(["by": "P1D"])
        #expect(would["fired"] == did["fired"])
        #expect(
            did["stopped"] == [
                ["jobId": .int(minutely), "reason": "quota"], ["jobId": .int(daily), "reason": "quota"],
            ])
    }

    @Test func anAdvanceReportsTheJobsThatEndedDuringIt() throws {
        let once = test.job(["startDate": "2026-01-01T05:30:00Z"])
        let ending = test.job(["spec": "0 * * * *", "endDate": "2026-01-01T02:30:00Z"])
        test.job(["spec": "0 * * * *"])
        let stopped = try advance(["by": "PT6H"])["stopped"]
        #expect(
            stopped == [["jobId": .int(ending), "reason": "ended"], ["jobId": .int(once), "reason": "completed"]])
        #expect(try advance(["by": "PT6H"])["stopped"] == [])
    }

    @Test(.without("first-run-at-once")) func theScheduleHasTheRunsOfAllJobsInTheirOrder() throws {
        let hourly = test.job(["spec": "0 */12 * * *"])
        let daily = test.job(["spec": "30 9 * * *", "executorId": 456])
        let runs = test.control("GET", "schedule").json["runs"]?.arrayValue ?? []
        #expect(runs.map { $0["at"] } == ["2026-01-01T09:30:00Z", "2026-01-01T12:00:00Z", "2026-01-02T00:00:00Z"])
        #expect(runs.map { $0["jobId"] } == [.int(daily), .int(hourly), .int(hourly)])
        #expect(runs[0]["executorId"] == 456)
        let two = test.control("GET", "schedule", query: [("for", "P30D"), ("limit", "2")]).json["runs"]
        #expect(two?.arrayValue?.count == 2)
    }

    /// The job has no executor, because sending a manual run's webhook needs a server.
    @Test(.without("first-run-at-once")) func aManualRunLeavesTheScheduleUnchanged() throws {
        let job = test.job(["spec": "0 9 * * *", "retryMax": 3])
        let plan = test.explain(job)
        let ran = test.control("POST", "jobs/\(job)/run").json
        #expect(ran["state"] == "success")
        #expect(ran["at"] == "2026-01-01T00:00:00Z")
        #expect(test.explain(job) == plan)
        #expect(test.log(job).last == "success v1 last 01T00:00:00 next 01T09:00:00 at 01T00:00:00")
        #expect(test.call("GET", "/accounts/123/execution-count").data["executionCount"] == 999)
    }

    @Test func aFailedManualRunIsNotRetried() throws {
        let executor = test.webhook()
        let job = test.job(["spec": "0 9 * * *", "retryMax": 3, "executorId": .int(executor)])
        _ = test.control("PUT", "executors/\(executor)/outcomes", ["outcomes": [["result": "failure"]]])
        #expect(test.control("POST", "jobs/\(job)/run").json["state"] == "failed")
        #expect(try advance(["by": "PT1M"])["fired"] == 0)
        #expect(test.log(job).count { $0.hasPrefix("failed") } == 1)
    }

    @Test func aLocalOrUnknownJobCannotBeRunManually() throws {
        let local = test.call("POST", "/local-executors", ["name": "l", "command": "c", "createdBy": "t"]).data["id"]
        let job = test.job(["spec": "0 9 * * *", "executorId": local ?? 0])
        #expect(test.control("POST", "jobs/\(job)/run").status == 409)
        #expect(test.control("POST", "jobs/99/run").status == 404)
        test.call("PUT", "/accounts/123/execution-count", ["count": 5])
    }

    @Test func aTickingClockRunsAtItsRate() throws {
        test.job(["spec": "0 * * * *"])
        let set = test.control("PUT", "clock", ["mode": "ticking", "now": "2026-06-01T08:30:00Z", "rate": 60]).json
        #expect(set["nextDue"] == "2026-06-01T09:00:00Z")
        #expect(set["rate"] == 60)
        // At rate 60, the half hour until the run takes 30 seconds of wall-clock time.
        #expect(test.world.nextWakeUp == test.wall + .seconds(30))
        test.wall += .seconds(60)
        test.world.tick(wall: test.wall)
        #expect(test.control("GET", "clock").json["now"] == "2026-06-01T09:30:00Z")
        #expect(test.control("GET", "clock").json["nextDue"] == "2026-06-01T10:00:00Z")
        #expect(test.control("PUT", "clock", ["mode": "frozen"]).json["now"] == "2026-06-01T09:30:00Z")
    }

    /// Setting the clock is usually a test's first step, and reloads the seed only until something else is written.
    @Test func settingTheClockOfAFreshWorldRedatesItsSeed() throws {
        func created() -> JSON? { test.call("GET", "/projects/123").data["dateCreated"] }
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2020-05-05T00:00:00Z"])
        #expect(created() == "2020-05-05T00:00:00Z")
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2021-05-05T00:00:00Z"])
        #expect(created() == "2021-05-05T00:00:00Z")
        let job = test.job(["spec": "0 9 * * *"])
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2022-05-05T00:00:00Z"])
        #expect(created() == "2021-05-05T00:00:00Z")
        #expect(test.get(job)["id"] == .int(job))
    }
}
