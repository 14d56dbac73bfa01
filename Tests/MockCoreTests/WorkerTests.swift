import CivilTime
import MockCore
import TestTraits
import Testing
import WireJSON

/// Checks which run a report belongs to, and how an advance waits for it. Documented: product decisions, Leases.
@Suite struct WorkerTests {
    private let test: TestWorld

    init() throws {
        test = try TestWorld()
        for name: JSON in ["457", "458"] {
            test.call("POST", "/local-executors", ["name": name, "command": "true", "createdBy": "t"])
        }
    }

    private func hourly(_ changes: JSONObject = [:]) {
        let job: JSONObject = ["spec": "0 0 * * * *", "startDate": "2026-01-01T01:00:00Z", "executorId": 457]
        test.job(changes.reduce(into: job) { $0[$1.key] = $1.value })
    }

    /// `time` is a time of day on 1 January, or else is sent as it is.
    private func report(_ time: String, job: JSON = 1, state: JSON = 1, from executor: Int = 457) {
        let text = JSON.string(time.count == 5 ? "2026-01-01T\(time):00Z" : time)
        let row: JSON = ["jobId": job, "uniqueId": .string("run \(time)"), "state": state, "lastExecutionTime": text]
        #expect(test.call("POST", "/local-executors/\(executor)/executions", [row]).data["committed"] == 1)
    }

    private func pull() { test.call("GET", "/local-executors/457/jobs") }

    private var totals: [JSON?] { ["success", "failed"].map { test.call("GET", "/executions/totals").data[$0] } }

    private func begin(_ duration: JSON) throws -> String {
        let body: JSON = ["by": duration, "waitForWorkers": true]
        try test.world.beginAdvance(body.serialized(), wall: test.wall)
        return step()
    }

    /// The time of day at which the advance waits, or its runs as `fired/succeeded/failed` when it has ended.
    private func step() -> String {
        guard case .finished(let response) = test.world.stepAdvance() else {
            return String(test.world.now(wall: test.wall).rfc3339().dropFirst(11).prefix(5))
        }
        return ["fired", "succeeded", "failed"].compactMap { response.json[$0]?.text }.joined(separator: "/")
    }

    // MARK: Waiting

    @Test(arguments: ["documented", "server"] as [JSON])
    func onlyTheResultsOfAllRunsEndTheWait(profile: JSON) throws {
        hourly()
        hourly(["executorId": 458])
        _ = test.control("PUT", "settings", ["profile": profile])
        #expect(try begin("90m") == "01:00")
        report("01:00", job: 2, state: 2, from: 458)
        pull()
        report("01:00", state: 0)
        report("01:01", from: 458)
        #expect(step() == "01:00")
        report("01:00")
        #expect(step() == "2/1/1")
    }

    @Test(arguments: ["", "01:00", "2020-05-05T00:00:00Z", "2040-05-05T00:00:00Z"])
    func aResultWithAnyTimeEndsOneWaitEvenIfItIsSentAgain(time: String) throws {
        hourly()
        #expect(try begin("2h") == "01:00")
        for _ in 1...2 {
            report(time)
            #expect(step() == "02:00")
        }
        #expect(totals == [2, 0])
    }

    @Test func anAdvanceMayPassTheRealTimeThatAWorkerReports() throws {
        hourly()
        var stops = [try begin("4h")]
        for realTime in ["02:30", "02:31", "02:32", "02:33"] {
            report(realTime)
            stops.append(step())
        }
        #expect(stops == ["01:00", "02:00", "03:00", "04:00", "4/4/0"])
    }

    @Test(arguments: [false, true])
    func theResultOfAnEarlierRunDoesNotEndTheWait(noLeases: Bool) throws {
        _ = test.control("PUT", "settings", ["quirks": ["no-leases": .bool(noLeases)]])
        hourly()
        try test.advance(by: "1h")
        #expect(try begin("1h") == "02:00")
        report("01:00")
        #expect(step() == "02:00")
        report("02:00")
        #expect(step() == "1/1/0")
    }

    @Test(arguments: [(false, "4/2/2"), (true, "4/2/1")])
    func afterATimeoutTheLeaseDecidesForThatExecutor(pulls: Bool, result: String) throws {
        hourly()
        hourly(["executorId": 458])
        #expect(try begin("2h") == "01:00")
        if pulls { pull() }
        report("01:00", job: 2, from: 458)
        test.world.timeOutWorkers()
        #expect(step() == "02:00")
        report("02:00", job: 2, from: 458)
        #expect(step() == result)
        #expect(test.world.workerNotices.map { $0.prefix(33) } == ["local executor 457 did not report"])
        #expect(try begin("1h") == "03:00")
        #expect(test.world.endAdvance().json["failed"] == 2)
        #expect(test.world.workerNotices.first?.hasSuffix("waited for a report of local executor 458") == true)
    }

    @Test(
        .without("deleted-executors-work"),
        arguments: [
            ("DELETE", "/jobs/1", "1/0/0"), ("PUT", "/jobs/1", "1/0/0"), ("DELETE", "/projects/123", "1/0/0"),
            ("DELETE", "/executors/457", "2/0/2"),
        ])
    func theWaitEndsWhenNoReportCanCome(method: String, path: String, result: String) throws {
        hourly()
        #expect(try begin("2h") == "01:00")
        #expect(test.call(method, path, ["deletedBy": "t", "modifiedBy": "t", "status": "inactive"]).status < 300)
        #expect(step() == result)
    }

    @Test(
        .without("reported-jobs-stay-active"),
        arguments: [["endDate": "2026-01-01T01:30:00Z"], ["spec": ""]] as [JSONObject])
    func aJobStaysInThePullUntilItsLastRunIsReportedAndItHasEnded(changes: JSONObject) throws {
        hourly(changes)
        #expect(try begin("1h") == "01:00")
        #expect(test.call("GET", "/local-executors/457/jobs").data[0]?["id"] == 1)
        report("01:00")
        #expect(step() == "1/1/0")
        if changes["endDate"] != nil { try test.advance(by: "30m") }
        #expect(test.call("GET", "/local-executors/457/jobs").data == [])
    }

    @Test func aRunThatWasReportedBeforeItBeganIsNeitherAwaitedNorFailed() throws {
        hourly()
        report("01:00")
        #expect(try begin("1h") == "1/1/0")
        report("02:00")
        try test.advance(by: "1h")
        #expect(totals == [2, 0])
    }

    @Test(arguments: [(0, 0, 0), (1, 0, 0), (2, 0, 1), (0, 1, 1)])
    func aPlainAdvanceThatOutrunsAWorkerGetsAdvice(pullsBefore: Int, pullsAfter: Int, notices: Int) throws {
        hourly()
        for _ in 0..<pullsBefore { pull() }
        #expect(try test.advance(by: "1h")["failed"] == 1)
        for _ in 0..<pullsAfter { pull() }
        #expect(test.world.workerNotices.count == notices)
    }

    @Test func aPlainAdvanceGetsAdviceWithoutLeasesToo() throws {
        hourly()
        _ = test.control("PUT", "settings", ["profile": "server"])
        try test.advance(by: "1h")
        pull()
        #expect(test.world.workerNotices.count == 1)
    }

    @Test func aTimeoutNamesTheFaultThatWaitsForTheClock() throws {
        hourly()
        try test.advance(by: "59m50s")
        _ = test.control("PUT", "faults/leader-change", [:])
        #expect(try begin("1m") == "01:00")
        #expect(test.call("POST", "/local-executors/457/executions", []).status == 500)
        #expect(test.world.workerNotices == ["the advance is waiting for a report of local executor 457"])
        test.world.timeOutWorkers()
        #expect(test.world.workerNotices.first?.contains("the fault leader-change") == true)
    }

    @Test func aRepeatedRowWithoutATimeIsNotTheResultOfTheNextRun() throws {
        hourly()
        #expect(try begin("2h") == "01:00")
        for _ in 1...2 {
            report("")
            #expect(step() == "02:00")
        }
        test.world.timeOutWorkers()
        #expect(step() == "2/1/1")
    }

    // MARK: Reports

    @Test(arguments: [
        ("00:59", ["01:00", "02:00"]), ("01:00", ["02:00"]), ("01:59", ["02:00"]), ("02:00", ["01:00"]),
        ("", ["01:00"]), ("03:00", ["01:00", "02:00"]),
    ])
    func aLateResultReplacesTheFailureOfItsRun(time: String, failures: [String]) throws {
        hourly()
        try test.advance(by: "2h")
        report(time, state: 0)
        #expect(totals == [0, 2])
        report(time)
        #expect(test.log(1).filter { $0.hasPrefix("failed") }.map { String($0.suffix(8).prefix(5)) } == failures)
    }

    @Test func aResultWithoutATimeIsTheJobsLastRun() throws {
        hourly()
        try test.advance(by: "2h")
        report("")
        let last = try #require(test.control("GET", "jobs").json["jobs"]?[0]?["last"])
        #expect(last["at"] == "2026-01-01T02:00:00Z")
    }

    @Test func aReportedFailureIsNeverReplaced() throws {
        hourly()
        try test.advance(by: "1h")
        report("01:00", state: 2)
        report("01:01")
        #expect(totals == [1, 1])
    }

    @Test func aFailureStaysIfTheJobHasRunAgainUnderANewSpec() throws {
        hourly()
        try test.advance(by: "1h")
        test.call("PUT", "/jobs/1", ["spec": "0 * * * * *", "modifiedBy": "t"])
        pull()
        try test.advance(by: "1m")
        report("01:01")
        #expect(totals == [1, 1])
    }

    @Test(arguments: [456, 458] as [JSON])
    func aRowForAnotherExecutorsJobIsOnlyLogged(executor: JSON) throws {
        hourly(["spec": "", "executorId": executor])
        let before = test.get(1)
        report("01:00")
        #expect(test.get(1) == before)
        #expect(totals == [1, 0])
        #expect(try test.advance(by: "1h")["fired"] == 1)
    }

    @Test(
        .documented,
        arguments: ["lastExecutionTime", "nextExecutionTime"],
        [
            ("", false), ("1767229200", true), ("2026-01-01T00:00:00.123456789Z", false),
            ("2026-01-01T02:00:00+02:00", false),
            ("2026-01-01T00:00:00", true), ("2026-01-01 00:00:00", true), ("2026-01-01 00:00:00+0000", true),
            ("2026-01-01 00:00:00 +0100 +01", true), ("0001-01-01 00:00:00 +0000", false),
        ])
    func onlyATimeThatTheRealServerLosesIsADifference(field: String, time: (text: String, differs: Bool)) {
        let row: JSON = ["jobId": 1, "uniqueId": "a", "state": 1, field: .string(time.text)]
        let response = test.call("POST", "/local-executors/457/executions", [row])
        #expect(response.differences.map(\.pointer) == (time.differs ? ["/0/\(field)"] : []))
        if time.text.contains("T") { #expect(test.log(1)[0].contains("\(field.prefix(4)) 01T00:00:00")) }
    }

    @Test func theLeaseSettingAppliesFromTheNextPullAndIsSaved() throws {
        hourly()
        pull()
        #expect(test.control("PUT", "settings", ["leaseTtl": "0s"]).status == 400)
        #expect(test.control("PUT", "settings", ["leaseTtl": "150m"]).json["leaseTtl"] == "PT2H30M")
        #expect(try test.advance(by: "1h")["failed"] == 1)
        let state = test.control("GET", "state").json
        _ = test.control("POST", "reset")
        #expect(!test.control("GET", "settings").text.contains("leaseTtl"))
        _ = test.control("PUT", "state", state)
        pull()
        #expect(try test.advance(by: "3h")["failed"] == 1)
    }
}
