import CivilTime
import SeededTesting
import Testing
import WireJSON

@testable import MockCore

@Suite("Undoing moves of the clock")
struct UndoTests {
    private static let undoable = [(name: "undoable", value: "true")]
    private static let seed: JSON = [
        "extends": "quickstart",
        "jobs": [["spec": "0 0 9 * * *", "executorId": 456], ["startDate": "+1h", "executorId": 456]],
        "flaskJobs": [["id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 9]],
        "faults": [["name": "webhook-status", "times": 1]],
    ]

    private func world(seed: JSON = UndoTests.seed, _ change: (inout WorldOptions) -> Void = { _ in }) throws
        -> TestWorld
    {
        try TestWorld {
            $0.seed = .document(seed, name: "seed")
            change(&$0)
        }
    }

    private func move(_ test: TestWorld, by span: String, outcome: (Delivery) -> Bool = { _ in true }) throws {
        #expect(test.control("PUT", "clock", ["mode": "frozen"], query: Self.undoable).status == 200)
        try test.advance(by: span, outcome: outcome)
    }

    private func undo(_ test: TestWorld, all: Bool = false, force: Bool = false) -> HTTPResponse {
        test.control("POST", "clock/undo", ["all": .bool(all), "force": .bool(force)])
    }

    /// A path that begins with a slash is one of the API.
    private func send(_ requests: [String], in test: TestWorld) throws {
        for request in requests {
            let parts = request.split(separator: " ", maxSplits: 2).map(String.init)
            let body = try parts.dropFirst(2).first.map { try JSON.parse($0) }
            let response =
                parts[1].hasPrefix("/") ? test.call(parts[0], parts[1], body) : test.control(parts[0], parts[1], body)
            #expect(response.status < 400, "\(request): \(response.json.text)")
        }
    }

    private static let (pause, resume) = (#"PUT jobs/1 {"status":"inactive"}"#, #"PUT jobs/1 {"status":"active"}"#)

    private static let newJob = #"POST jobs {"spec":"@daily"}"#

    private func redo(_ test: TestWorld, force: Bool = false) -> HTTPResponse {
        test.control("POST", "clock/redo", ["force": .bool(force)])
    }

    @Test(arguments: [
        ([newJob, newJob], "POST /__admin/jobs (2 times)"),
        ([pause, resume, "DELETE jobs/2"], "PUT /__admin/jobs/1 (2 times), DELETE /__admin/jobs/2"),
        ([#"PUT /projects/123 {"description":"b","modifiedBy":"me"}"#], "PUT /api/v1/projects/123"),
        (["PUT faults/slow {}", "DELETE faults/slow"], "PUT /__admin/faults/slow, DELETE /__admin/faults/slow"),
    ])
    func aLaterWriteIsNamedAndNeedsForce(requests: [String], writes: String) throws {
        let test = try world()
        let before = test.control("GET", "state").json
        try move(test, by: "P1D")
        try send(requests, in: test)
        let refusal = undo(test)
        #expect(refusal.status == 412)
        #expect(refusal.json["error"] == .string("an undo would discard these writes: \(writes)"))
        #expect(undo(test, force: true).status == 200)
        #expect(test.control("GET", "state").json == before)
    }

    @Test func aRefusedWriteNeedsNoForce() throws {
        let test = try world()
        try move(test, by: "P1D")
        #expect([test.control("DELETE", "jobs/99").status, test.call("POST", "/projects", [:]).status] == [404, 400])
        #expect(undo(test).json["discarded"] == [])
    }

    @Test(arguments: UInt64(1)...20)
    func redoingEachUndoGivesTheSameStates(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let test = try world()
        let writes = [
            Self.newJob, Self.pause, Self.resume, "PUT faults/slow {}", #"PUT sinks/a {"answers":[{"status":500}]}"#,
        ]
        for step in 0..<6 {
            if step > 0, Int.random(in: 0..<4, using: &random) == 0 {
                try test.world.undoably(isReset: true) { try test.world.resetToSeed() }
            } else {
                try move(test, by: Bool.random(using: &random) ? "PT1H" : "P2D") { _ in Bool.random(using: &random) }
            }
            try send(writes.filter { _ in Int.random(in: 0..<4, using: &random) == 0 }, in: test)
            // A resumed job may be overdue, and its webhook needs an outcome.
            try test.advance(by: "PT1S")
        }
        var states: [JSON] = []
        while test.control("GET", "clock/history").json["undo"] != .null {
            states.append(test.control("GET", "state").json)
            try #require(undo(test, all: Bool.random(using: &random), force: true).status == 200)
        }
        for state in states.reversed() {
            #expect(redo(test).status == 200)
            #expect(test.control("GET", "state").json == state)
        }
        #expect(!states.isEmpty && redo(test).status == 409)
    }

    @Test func whatAForcedRedoDiscardsComesBackWithAnUndo() throws {
        let test = try world()
        try move(test, by: "P1D")
        #expect(undo(test).status == 200)
        try send([Self.newJob], in: test)
        let state = test.control("GET", "state").json
        #expect([redo(test), redo(test, force: true), undo(test)].map(\.status) == [412, 200, 200])
        #expect(test.control("GET", "state").json == state)
    }

    @Test(arguments: [[], [#"PUT clock {"mode":"frozen","now":"2030-01-01"}"#]])
    func discardedIDsAreNotUsedAgain(between: [String]) throws {
        let test = try world()
        func create() -> [JSON?] {
            let requests: [(String, JSON)] = [
                ("/projects", ["name": "a", "description": "b", "createdBy": "me"]),
                ("/local-executors", ["name": "a", "command": "true", "createdBy": "me"]),
                ("/credentials", ["scopes": ["read"], "createdBy": "me"]),
            ]
            return requests.map { test.call("POST", $0, $1).json["data"]?["id"] }
                + [test.control("POST", "jobs", ["spec": "@daily"]).json["id"]]
        }
        try move(test, by: "P1D")
        #expect(create() == [124, 457, 2, 3])
        #expect(undo(test, force: true).status == 200)
        try send(between, in: test)
        #expect(create() == [125, 458, 3, 4])
    }

    @Test func anUndoAfterARestoreNeverMovesTheClockForward() throws {
        let test = try world()
        try send(["PUT snapshots/start"], in: test)
        for _ in 0..<2 { try move(test, by: "P1D") }
        try send(["POST snapshots/start/restore"], in: test)
        #expect(undo(test, force: true).json["clock"]?["now"] == "2026-01-01T00:00:00Z")
    }

    @Test func theWorldsOfAServerShareOneLimitInWhichSharedPagesCountOnce() throws {
        let tests = try (0..<3).map { _ in try world() }
        let size = try Snapshot(of: tests[0].world).memory(beside: nil)
        let memory = HistoryMemory(limit: size * 5 / 2)
        for test in tests { test.world.historyMemory = memory }
        for _ in 0..<5 { try move(tests[0], by: "PT1S") }
        for _ in 0..<5 { #expect(undo(tests[0]).status == 200) }
        for test in tests { try move(test, by: "PT1S") }
        #expect(memory.bytes <= size * 5 / 2)
        #expect(tests.map { undo($0).status } == [409, 200, 200])
    }

    @Test(arguments: [("2026-01-31", 1, "2026-02-28"), ("2026-01-01", 14, "2027-03-01")])
    func monthsFollowTheCalendar(from: String, months: Int64, to: String) throws {
        let test = try world()
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": .string(from)])
        let result = test.control("POST", "clock/advance", ["months": .int(months), "by": "1h", "dryRun": true])
        #expect(result.json["to"] == .string("\(to)T01:00:00Z"))
    }

    @Test func aJobThatWasResumedAndThenEndedHasChanged() throws {
        let test = try world()
        try send([#"PUT jobs/2 {"status":"inactive"}"#], in: test)
        try move(test, by: "PT1M")
        try send([#"PUT jobs/2 {"status":"active"}"#], in: test)
        try move(test, by: "P1D")
        #expect([undo(test, all: true), undo(test), undo(test)].map(\.status) == [412, 200, 412])
    }

    @Test func aSeedThatIsLoadedAgainForANewTimeIsNoChange() throws {
        let test = try world()
        let before = test.control("GET", "state").json
        for year in ["2030", "2031"] {
            _ = test.control("PUT", "clock", ["mode": "frozen", "now": .string("\(year)-01-01")], query: Self.undoable)
        }
        #expect(undo(test).json["clock"]?["nextDue"] == "2030-01-01T01:00:00Z")
        try move(test, by: "P1D")
        #expect(undo(test, all: true).status == 200)
        #expect(test.control("GET", "state").json == before)
    }

    @Test(arguments: UInt64(1)...120)
    func timeAloneNeverNeedsForce(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        func one(of values: JSON...) -> JSON { values.randomElement(using: &random) ?? .null }
        let jobs = (0..<6).map { _ -> JSON in
            [
                "executorId": 456, "spec": one(of: "", "0 0 */12 * * *", "0 0 9 * * *"), "retryMax": one(of: 0, 2),
                "startDate": one(of: "+1h", "+2d"), "endDate": one(of: nil, "+3d", "+35d"),
                "status": one(of: "active", "active", "inactive"),
            ]
        }
        let once: JSON = [
            "id": "once", "func": "tasks:once", "trigger": "date", "run_date": "2026-01-02T05:00:00+00:00",
        ]
        let settings: JSON = ["profile": one(of: "documented", "server"), "executionQuota": one(of: 3, 40, 1000)]
        let fault: JSON = ["name": one(of: "missed-run", "lost-result", "late-run", "duplicate-run"), "every": 3]
        let test = try world(seed: [
            "extends": "quickstart", "jobs": .array(jobs), "flaskJobs": [once], "settings": settings, "faults": [fault],
            "credentials": [["apiKey": "short", "apiSecret": "lived", "accountId": 123, "expiresAt": "+2d"]],
        ])
        for _ in 0..<4 {
            try move(test, by: one(of: "PT1H", "P1D", "P3D", "P33D").stringValue ?? "") { _ in
                Bool.random(using: &random)
            }
            if Bool.random(using: &random) { #expect(undo(test).json["discarded"] == []) }
        }
        try move(test, by: "P1D")
        try send([#"PUT clock {"mode":"frozen","now":"2026-01-01T12:00:00Z"}"#], in: test)
        let last = undo(test, all: true).json
        #expect(last["discarded"] == [], "\(last.text)")
    }

    @Test func theFirstMoveOutlastsTheLimit() throws {
        let test = try world()
        for _ in 0..<130 { try move(test, by: "PT1S") }
        #expect(test.world.history.moves.count == ClockHistory.maximumMoves + 2)
        for _ in 0..<ClockHistory.maximumMoves { #expect(undo(test).status == 200) }
        #expect(undo(test).json["hint"]?.stringValue?.hasSuffix("to return to 2026-01-01T00:00:00Z") == true)
        #expect(test.control("GET", "clock/history").json["undo"] == .null)
        #expect(undo(test, all: true).json["clock"]?["now"] == "2026-01-01T00:00:00Z")
    }

    @Test func aPlainAdvanceSavesNothing() throws {
        let test = try world()
        try test.advance(by: "P1D")
        #expect(test.world.history.moves.isEmpty)
    }
}
