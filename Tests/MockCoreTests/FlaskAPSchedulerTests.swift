import CivilTime
import MockCore
import Testing
import WireJSON

/// What `IntegrationTests/flask` cannot compare with the real server: the documented profile, the place of this API's
/// jobs in the world, and inputs on which the real server hangs.
@Suite("The second API")
struct FlaskAPSchedulerTests {
    private let interval: JSON = [
        "id": "test_job", "func": "mymodule:my_function", "trigger": "interval", "seconds": 30, "name": "Test Job",
    ]

    @Test func `the samples in the API documentation work`() throws {
        let world = try TestWorld()
        #expect(world.flask("GET", "")["running"] == true)
        #expect(world.flask("POST", "/jobs", interval)["next_run_time"] == "2026-01-01T00:00:30+00:00")
        #expect(world.flask("GET", "/jobs")[0]?["id"] == "test_job")
        #expect(world.flask("GET", "/jobs/test_job")["seconds"] == 30)
        #expect(world.flask("PATCH", "/jobs/test_job", ["seconds": 60])["minutes"] == 1)
        #expect(world.differences == ["patch-needs-trigger"])
        for action in ["pause", "resume", "run"] {
            #expect(world.flask("POST", "/jobs/test_job/\(action)")["id"] == "test_job", "\(action)")
        }
        let cron: JSON = [
            "id": "daily_task", "func": "tasks:daily_cleanup", "trigger": "cron", "hour": 2, "minute": 0,
            "name": "Daily Cleanup Task", "misfire_grace_time": 300,
        ]
        #expect(world.flask("POST", "/jobs", cron)["next_run_time"] == "2026-01-01T02:00:00+00:00")
        let date: JSON = [
            "id": "delayed_task", "func": "tasks:process_data", "trigger": "date", "run_date": "2024-12-25T10:00:00",
            "args": ["data.json"], "kwargs": ["format": "json"],
        ]
        #expect(world.flask("POST", "/jobs", date)["run_date"] == "2024-12-25T10:00:00+00:00")
        #expect(world.flask("DELETE", "/jobs/test_job", status: 204) == .null)
        for action in ["pause", "resume"] { _ = world.flask("POST", "/\(action)", status: 204) }
        _ = world.flask("POST", "/shutdown", ["wait": true], status: 204)
        _ = world.flask("POST", "/start", status: 204)
    }

    @Test func `a change of the interval alone is refused as the real server does`() throws {
        let world = try TestWorld { $0.profile = .server }
        _ = world.flask("POST", "/jobs", interval)
        let answer = world.flask("PATCH", "/jobs/test_job", ["seconds": 60], status: 500)
        #expect(answer["error_message"] == "The following are not modifiable attributes of Job: seconds")
    }

    @Test func `jobs of both APIs fire under one clock`() throws {
        let world = try TestWorld()
        world.job(["spec": "* * * * *"])
        _ = world.flask("POST", "/jobs", interval)
        let result = try world.advance(by: "PT2M30S")
        #expect(result["fired"] == 7)
        #expect(result["succeeded"] == 7)
        let schedule = world.control("GET", "jobs/flask:test_job/schedule").json
        #expect(schedule["next"]?[0] == "2026-01-01T00:03:00Z")
    }

    @Test func `a job is listed in the schedule and can be run manually`() throws {
        let world = try TestWorld()
        let daily = world.job(["spec": "1 0 * * *"])
        _ = world.flask("POST", "/jobs", interval)
        let runs = world.control("GET", "schedule", query: [("for", "PT1M")]).json["runs"]?.arrayValue ?? []
        #expect(runs.map { $0["jobId"] } == ["flask:test_job", .int(daily), "flask:test_job"])
        let ran = world.control("POST", "jobs/flask:test_job/run").json
        #expect(ran["state"] == "success")
        #expect(ran["jobId"] == "flask:test_job")
        #expect(world.control("GET", "functions/mymodule:my_function").json["calls"]?.arrayValue?.count == 1)
        #expect(world.flask("GET", "/jobs/test_job")["next_run_time"] == "2026-01-01T00:00:30+00:00")
        #expect(world.control("POST", "jobs/flask:nobody/run").status == 404)
    }

    /// Observed: flask-apscheduler 12.
    @Test func `a restarted scheduler calls no functions under the server profile`() throws {
        let outcomes: [(Profile, JSON, [String])] = [(.documented, 2, ["scheduler-never-recovers"]), (.server, 0, [])]
        for (profile, fired, reported) in outcomes {
            let world = try TestWorld { $0.profile = profile }
            _ = world.flask("POST", "/shutdown", status: 204)
            _ = world.flask("POST", "/start", status: 204)
            _ = world.flask("POST", "/jobs", interval)
            #expect(try world.advance(by: "PT1M")["fired"] == fired)
            #expect(world.differences == reported)
        }
    }

    @Test func `jitter is drawn from the seed of the world`() throws {
        let next = try ([1, 1, 2] as [UInt64]).map { seed in
            let world = try TestWorld { $0.randomSeed = seed }
            let job: JSON = ["id": "j", "func": "a:b", "trigger": "interval", "hours": 1, "jitter": 600]
            return world.flask("POST", "/jobs", job)["next_run_time"]
        }
        #expect(next[0] == next[1])
        #expect(next[0] != next[2])
    }

    @Test func `a daily job keeps its hour when the clocks change`() throws {
        let world = try TestWorld { $0.clock = .frozen(Instant(rfc3339: "2026-03-27T12:00:00Z") ?? .epoch) }
        _ = world.flask(
            "POST", "/jobs", ["id": "j", "func": "a:b", "trigger": "cron", "hour": 9, "timezone": "Europe/Berlin"])
        let next = world.control("GET", "jobs/flask:j/schedule").json["next"]?.arrayValue?.prefix(3)
        #expect(next == ["2026-03-28T08:00:00Z", "2026-03-29T07:00:00Z", "2026-03-30T07:00:00Z"])
    }

    @Test func `a split advance and a reloaded state give the same state as one advance`() throws {
        func prepared() throws -> TestWorld {
            let world = try TestWorld()
            _ = world.flask("POST", "/jobs", interval)
            _ = world.flask(
                "POST", "/jobs", ["id": "j", "func": "a:b", "trigger": "cron", "minute": "*/7", "jitter": 90])
            _ = world.control("PUT", "functions/a:b", ["result": "raises", "message": "no tea", "delay": "PT9M"])
            return world
        }
        let once = try prepared()
        let twice = try prepared()
        #expect(try once.advance(by: "PT1H")["failed"]?.intValue ?? 0 > 2)
        try twice.advance(by: "PT17M3S")
        try twice.advance(by: "PT42M57S")
        let state = once.control("GET", "state").text
        #expect(state == twice.control("GET", "state").text)

        let other = try TestWorld()
        #expect(other.control("PUT", "state", try JSON.parse(state)).status == 204)
        #expect(other.control("GET", "state").text == state)
        try once.advance(by: "PT1H")
        try other.advance(by: "PT1H")
        #expect(other.control("GET", "state").text == once.control("GET", "state").text)
    }

    @Test func `a seed can have jobs`() throws {
        let seed: JSON = [
            "flaskJobs": [
                [
                    "number": 1, "id": "tea", "name": "tea", "func": "tasks:tea",
                    "trigger": ["type": "interval", "minutes": 5],
                ]
            ]
        ]
        let world = try TestWorld { $0.seed = .document(seed, name: "seed.json") }
        #expect(try world.advance(by: "PT11M")["fired"] == 2)
        let wrong: JSON = [
            "flaskJobs": [
                ["number": 1, "id": "a", "name": "a", "func": "a:b", "trigger": ["type": "cron", "hour": 25]]
            ]
        ]
        #expect(throws: WorldError.self) { try TestWorld { $0.seed = .document(wrong, name: "seed.json") } }
    }

    @Test func `snapshots keep jobs and the state of the scheduler`() throws {
        let world = try TestWorld()
        _ = world.flask("POST", "/jobs", interval)
        _ = world.flask("POST", "/pause", status: 204)
        _ = world.control("PUT", "snapshots/paused")
        _ = world.flask("POST", "/shutdown", status: 204)
        #expect(world.control("POST", "snapshots/paused/restore").status == 204)
        #expect(try world.advance(by: "PT5M")["fired"] == 0)
        #expect(world.flask("GET", "/jobs")[0]?["next_run_time"] == "2026-01-01T00:00:30+00:00")
    }

    @Test func `a missing function is rejected, and calls of other functions are logged`() throws {
        let world = try TestWorld()
        _ = world.control("PUT", "functions/tasks:gone", ["result": "missing"])
        let job: JSON = ["id": "a", "func": "tasks:gone", "trigger": "interval"]
        #expect(
            world.flask("POST", "/jobs", job, status: 500)["error_message"]
                == "Error resolving reference tasks:gone: could not import module")
        _ = world.flask("POST", "/jobs", ["id": "b", "func": "a:b", "args": [1], "kwargs": ["x": 2]])
        let call = world.control("GET", "functions/a:b").json["calls"]?[0]
        #expect(call?["jobId"] == "flask:b")
        #expect(call?["at"] == "2026-01-01T00:00:00Z")
        #expect(call?["args"] == [1])
        #expect(call?["kwargs"] == ["x": 2])
    }

    @Test(
        arguments: [
            ["trigger": "interval", "seconds": -5],
            ["trigger": "interval", "seconds": 1, "next_run_time": "2020-01-01"],
            ["trigger": "interval", "seconds": 1, "next_run_time": "2020-01-01", "coalesce": false],
            [
                "trigger": "interval", "seconds": 0.5, "next_run_time": "2020-01-01", "coalesce": false,
                "misfire_grace_time": nil,
            ],
            ["trigger": "cron", "next_run_time": "2020-01-01", "jitter": -7],
            ["trigger": "cron", "month": 6, "week": 1],
        ] as [JSON])
    func `triggers that hang the real server do not hang the mock`(options: JSON) throws {
        let world = try TestWorld()
        var job = options.objectValue ?? [:]
        job["id"] = "a"
        job["func"] = "a:b"
        _ = world.flask("POST", "/jobs", .object(job))
        _ = world.flask("GET", "/jobs")
        try world.advance(by: "PT5S")
        #expect(world.flask("GET", "")["running"] == true)
    }
}

extension TestWorld {
    /// Sends a request to the Flask-APScheduler API under `/scheduler`. A contract violation fails the test.
    func flask(_ method: String, _ path: String, _ body: JSON? = nil, status: Int = 200) -> JSON {
        let call = HTTPRequest(method: method, path: "/scheduler\(path)", body: body?.serialized() ?? [])
        let response = world.handleFlask(call, wall: wall)
        #expect(response.status == status, "\(method) \(path): \(response.text)")
        for violation in response.violations { Issue.record("\(method) \(path) \(response.status): \(violation)") }
        for failure in world.failures { Issue.record("\(method) \(path): \(failure)") }
        world.failures = []
        return (try? JSON.parse(response.text)) ?? .null
    }
}
