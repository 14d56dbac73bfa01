import CivilTime
import Testing
import WireJSON

@testable import MockCore

/// The settings and seeds of the Flask-APScheduler API, and why its runs do not happen. `IntegrationTests/flask` compares
/// the effects of the settings with the library.
@Suite struct FlaskConfigurationTests {
    private static func job(_ fields: JSON) -> JSON {
        var job: JSONObject = ["id": "tea", "func": "tasks:tea", "trigger": "interval", "minutes": 1]
        for (name, value) in fields.objectValue ?? [:] { job[name] = value }
        return .object(job)
    }

    // MARK: Settings

    @Test(
        arguments: [
            ("flaskJobStores", " a, b\nc", ["a", "b", "c"]),
            ("flaskJobDefaults", "max_instances = 3\ncoalesce=False", ["max_instances": 3, "coalesce": false]),
            ("flaskJobDefaults", "misfire_grace_time=None", ["misfire_grace_time": nil]),
            ("flaskJobDefaults", #"{"maxInstances": 3}"#, ["maxInstances": 3]),
            ("flaskJobDefaults", "{'coalesce': False}", ["coalesce": false]),
            ("flaskJobDefaults", "3", "3"),
            ("flaskAuth", "a:b,c", "a:b,c"),
        ] as [(String, String, JSON)])
    func aSettingIsReadFromText(_ name: String, _ text: String, _ value: JSON) {
        #expect(SettingText.settings(name, text) == [name: value])
    }

    @Test(
        arguments: [
            (["flaskPrefix": "cron"], "must start with a slash"), (["flaskPrefix": "/"], "not end with one"),
            (["flaskPrefix": "/__admin"], "hide the control API"), (["flaskJobStores": "a"], "not a list"),
            (["flaskJobDefaults": ["maxInstances": 0]], "not a positive"),
            (["flaskJobDefaults": ["misfireGraceTime": "1h"]], "seconds"),
            (["flaskJobDefaults": ["coalese": true]], "did you mean coalesce"),
        ] as [(JSON, String)])
    func anInvalidSettingIsRefused(_ settings: JSON, _ message: String) throws {
        let response = try TestWorld().control("PUT", "settings", settings)
        #expect(response.status == 400 && response.text.contains(message), "\(response.text)")
    }

    @Test func settingsAreKeptInSnapshotsAndStateAndEndWithAReset() throws {
        let settings: JSONObject = [
            "flaskPrefix": "/cron",
            "flaskJobDefaults": ["misfireGraceTime": nil, "maxInstances": 2, "coalesce": false],
            "flaskJobStores": ["durable"], "flaskExecutors": ["slow"],
        ]
        let world = try TestWorld()
        let other = try TestWorld()
        _ = world.control("PUT", "settings", .object(settings))
        _ = world.control("PUT", "snapshots/set")
        _ = other.control("PUT", "state", world.control("GET", "state").json)
        _ = world.control("POST", "reset")
        _ = world.flask("POST", "/jobs", Self.job(["jobstore": "durable"]), status: 500)
        _ = world.control("POST", "snapshots/set/restore")
        for each in [world, other] {
            let current = each.control("GET", "settings").json
            for (name, value) in settings { #expect(current[name] == value) }
            #expect(each.flask("POST", "/jobs", Self.job(["jobstore": "durable"]))["max_instances"] == 2)
        }
    }

    // MARK: Seeds

    @Test func theListOfJobsIsASeed() throws {
        let world = try TestWorld()
        let copy = try TestWorld()
        let jobs: [JSON] = [
            Self.job(["id": "a", "args": ["green"], "kwargs": ["cup_size": nil], "misfire_grace_time": nil]),
            Self.job(["id": "paused", "next_run_time": nil]), Self.job(["id": "b", "end_date": "2026-01-01 00:30"]),
            ["id": "c", "func": "a:b", "trigger": "cron", "minute": "*/7", "max_instances": 3, "name": "Seven"],
            ["id": "d", "func": "a:b", "run_date": "2026-01-01T02:20:00+02:00"],
        ]
        for job in jobs { _ = world.flask("POST", "/jobs", job) }
        let listed = world.flask("GET", "/jobs")
        #expect(copy.control("PUT", "state", ["flaskJobs": listed]).status == 204)
        #expect(copy.flask("GET", "/jobs") == listed)
        #expect(try copy.advance(by: "PT1H")["fired"] == world.advance(by: "PT1H")["fired"])
        #expect(copy.flask("GET", "/jobs") == world.flask("GET", "/jobs"))
    }

    @Test(
        arguments: [
            ([:], ["misfireGraceTime": 9], 9, 0), ([:], ["misfireGraceTime": 1], 1, 0), ([:], [:], .null, 1),
            ([:], ["max_instances": 3], .null, 1), ([:], ["misfire_grace_time": .null], .null, 0),
            (["max_instances": 2], [:], 1, 0), (["timezone": "UTC"], [:], 1, 0), (["func": .null], [:], 1, 0),
            (["misfireGraceTime": .null], ["misfireGraceTime": 9], .null, 0),
            (["state": "taken"], ["misfireGraceTime": 9], .null, 0),
            (["maxInstances": 2], ["misfireGraceTime": 9], .null, 1),
        ] as [(JSON, JSON, JSON, Int)])
    func aRowWithANestedTriggerGetsTheJobDefaultsOrAWarning(
        _ fields: JSON, _ defaults: JSON, _ graceTime: JSON, _ warnings: Int
    ) throws {
        let world = try TestWorld()
        var row: JSONObject = ["id": "x", "func": "a:b", "trigger": ["type": "interval", "minutes": 2]]
        for (name, value) in fields.objectValue ?? [:] { row[name] = value }
        _ = world.control("PUT", "state", ["settings": ["flaskJobDefaults": defaults], "flaskJobs": [.object(row)]])
        let job = world.flask("GET", "/jobs/x")
        #expect(job["misfire_grace_time"] == graceTime)
        #expect(world.world.seededJobWarnings.count == warnings)
        _ = world.control("PUT", "state", world.control("GET", "state").json)
        #expect(world.flask("GET", "/jobs/x") == job)
        #expect(world.world.seededJobWarnings.isEmpty)
    }

    @Test(arguments: [("coalesce", "no"), ("replace_existing", "off"), ("args", "green"), ("func", "a:b\n")])
    func aMisleadingStringGetsAWarning(_ name: String, _ text: String) throws {
        let world = try TestWorld()
        _ = world.control("PUT", "state", ["flaskJobs": [Self.job([name: .string(text)])]])
        #expect(world.world.seededJobWarnings.map { $0.contains("at /flaskJobs/0/\(name): ") } == [true])
    }

    @Test(
        arguments: [
            (["id": "other", "minuets": 1], "minuets"), (["id": "other", "jobstore": "a"], "flaskJobStores"),
            ([:], "already exists"), (["id": "other", "trigger": "crno"], "trigger must be"),
        ] as [(JSON, String)])
    func aRowThatTheAPIWouldRefuseIsNamed(_ fields: JSON, _ message: String) throws {
        let response = try TestWorld().control("PUT", "state", ["flaskJobs": [Self.job([:]), Self.job(fields)]])
        #expect(response.text.contains("at /flaskJobs/1: ") && response.text.contains(message), "\(response.text)")
    }

    @Test(arguments: [("UTC", 1), ("Asia/Tokyo", 0)])
    func aCronRowFromAnotherZoneGetsAWarning(_ zone: String, _ count: Int) throws {
        let world = try TestWorld()
        let row: JSON = [
            "id": "a", "func": "a:b", "trigger": "cron", "hour": "12", "next_run_time": "2026-01-01T12:00:00+09:00",
        ]
        _ = world.control("PUT", "state", ["settings": ["flaskTimezone": .string(zone)], "flaskJobs": [row]])
        #expect(world.world.takeHints().count { $0.contains("flaskTimezone") } == count)
    }

    // MARK: Runs

    @Test(
        arguments: [
            ([:], [:], nil),
            (["next_run_time": "2025-12-31 23:59:30"], [:], "misfire_grace_time of 1 s"),
            (["next_run_time": "2025-12-31 23:50:30", "misfire_grace_time": 60], [:], "coalesce"),
            (["next_run_time": "2025-12-31 23:59:30", "misfire_grace_time": 60], [:], nil),
            ([:], ["delay": "PT90S"], "max_instances is 1"),
            (["executor": "slow"], [:], "flaskExecutors"),
            ([:], ["result": "raises", "message": "no water for password=hunter22"], "no water for password=***"),
        ] as [(JSON, JSON, String?)])
    func aRunThatFailsOrDoesNotBeginHasAReason(_ fields: JSON, _ behaviour: JSON, _ reason: String?) throws {
        let world = try TestWorld()
        _ = world.control("PUT", "functions/tasks:tea", behaviour)
        _ = world.flask("POST", "/jobs", Self.job(fields))
        try world.advance(by: "PT2M")
        let runs = world.world.takeFailedRuns()
        #expect(runs.map(\.job) == (reason == nil ? [] : ["flask:tea"]))
        #expect(runs.allSatisfy { $0.reason.contains(reason ?? "") }, "\(runs)")
    }

    @Test func theLogOfCallsCountsWhatItHasEvicted() throws {
        let world = try TestWorld()
        let calls: JSON = [
            ["id": 1, "at": "-1h", "func": "a:old", "jobId": "old"],
            ["id": 10_999, "at": "-1h", "func": "a:new", "jobId": "new"],
        ]
        _ = world.control("PUT", "state", ["flaskCalls": calls, "flaskJobs": [Self.job([:])]])
        try world.advance(by: "PT1M")
        func counts(_ path: String) -> [JSON?] { ["total", "evicted"].map { world.control("GET", path).json[$0] } }
        #expect(counts("functions") == [2, 1])
        #expect(counts("functions/a:old") == [0, 1])
        #expect(counts("functions/a:new") == [1, 0])
        _ = world.control("DELETE", "functions/a:old")
        #expect(counts("functions") == [2, 0])
    }
}
