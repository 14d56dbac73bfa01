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

    @Test(arguments: [
        ([#"POST jobs {"spec":"@daily"}"#, #"POST jobs {"spec":"@daily"}"#], "jobs 3, 4 were created"),
        ([pause], "job 1 was changed"),
        ([#"PUT jobs/2 {"data":"other"}"#], "job 2 was changed"),
        (["DELETE jobs/2"], "job 2 was deleted"),
        ([#"PUT jobs/flask:tea {"status":"inactive"}"#], "job flask:tea was changed"),
        (["DELETE jobs/flask:tea"], "job flask:tea was deleted"),
        ([#"POST /projects {"name":"a","description":"b","createdBy":"me"}"#], "project 124 was created"),
        ([#"PUT /projects/123 {"description":"b","modifiedBy":"me"}"#], "project 123 was changed"),
        ([#"POST /local-executors {"name":"a","command":"true","createdBy":"me"}"#], "executor 457 was created"),
        ([#"POST /credentials {"scopes":["read"],"createdBy":"me"}"#], "credential 2 was created"),
        ([#"PUT settings {"executionQuota":"unlimited"}"#], "the settings were changed"),
        ([#"PUT sinks/a {"answers":[{"status":500}]}"#], "script of sink a was created"),
        ([#"PUT executors/456/outcomes {"then":"failure"}"#], "script of executor 456 was created"),
        (
            ["PUT faults/slow {}", "DELETE faults/webhook-status"],
            "fault slow was switched on; fault webhook-status was switched off"
        ),
        ([#"PUT faults/webhook-status {"times":2}"#], "fault webhook-status was changed"),
        (
            [
                #"PUT tasks {"mode":"manual"}"#,
                #"POST /jobs [{"projectId":123,"timezone":"UTC","spec":"@daily","createdBy":"me"}]"#,
            ],
            "unfinished task 1 was created; the pace of tasks was changed"
        ),
    ])
    func aLaterChangeIsNamedAndNeedsForce(requests: [String], changes: String) throws {
        let test = try world()
        let before = test.control("GET", "state").json
        try move(test, by: "P1D")
        try send(requests, in: test)
        let refusal = undo(test)
        #expect(
            refusal.status == 412 && refusal.json["error"] == .string("an undo would discard these changes: \(changes)")
        )
        #expect(undo(test, force: true).status == 200)
        #expect(test.control("GET", "state").json == before)
    }

    @Test(arguments: [
        [pause, resume], ["PUT faults/slow {}", "DELETE faults/slow"],
        [#"POST jobs {"spec":"@daily"}"#, "DELETE jobs/3"],
        ["GET /jobs", "POST jobs/flask:tea/run"], [#"PUT clock {"mode":"frozen","now":"2026-01-01"}"#],
        ["PUT snapshots/mine"],
    ])
    func whatLeavesNoChangeNeedsNoForce(_ requests: [String]) throws {
        let test = try world()
        try move(test, by: "P1D")
        try send(requests, in: test)
        #expect(undo(test).json["discarded"] == [])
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
        #expect(test.world.history.moves.count == ClockHistory.maximumMoves + 1)
        for _ in 1..<ClockHistory.maximumMoves { #expect(undo(test).status == 200) }
        #expect(undo(test).json["hint"]?.stringValue?.hasSuffix("to return to 2026-01-01T00:00:00Z") == true)
        #expect(test.control("GET", "clock/history").json == ["undo": nil, "undoAll": "2026-01-01T00:00:00Z"])
        #expect(undo(test, all: true).json["clock"]?["now"] == "2026-01-01T00:00:00Z")
    }

    @Test func aPlainAdvanceSavesNothing() throws {
        let test = try world()
        try test.advance(by: "P1D")
        #expect(test.world.history.moves.isEmpty)
    }
}
