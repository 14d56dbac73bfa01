import CivilTime
import MockCore
import Testing
import WireJSON

/// Whether a fault applies. Documented: product decisions, section 8.
@Suite struct FaultTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private func on(_ name: String, _ setting: JSON = [:]) {
        let response = test.control("PUT", "faults/\(name)", setting)
        #expect(response.status == 200, "\(response.text)")
    }

    private func fault(_ name: String) -> JSON? {
        test.control("GET", "faults").json["faults"]?.arrayValue?.first { $0["name"] == .string(name) }
    }

    private func statuses(_ count: Int, _ path: String = "/projects") -> [Int] {
        (0..<count).map { _ in test.call("GET", path).status }
    }

    @Test func aOneTimeFaultFailsOnlyTheNextMatchingRequest() {
        on("status", ["times": 1, "where": ["method": "post", "path": "/api/v1/jobs"]])
        #expect(test.call("GET", "/jobs").status == 200)
        let body: JSON = [["projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "executorId": 456]]
        let failed = test.call("POST", "/jobs", body)
        #expect(failed.status == 503)
        #expect(failed.headers.contains { $0 == ("X-Mock-Fault", "status") })
        #expect(test.call("POST", "/jobs", body).status == 202)
        #expect(test.call("GET", "/jobs").data["total"] == 1)
        let row = fault("status")
        #expect([row?["matched"], row?["applied"], row?["left"]] == [1, 1, 0])
    }

    @Test(arguments: [
        (#"{}"#, "xxxxxx"), (#"{"times":2}"#, "xx...."), (#"{"after":2}"#, "..xxxx"), (#"{"every":3}"#, "..x..x"),
        (#"{"after":1,"every":2,"times":1}"#, "..x..."), (#"{"chance":0}"#, "......"),
        (#"{"where":{"path":"/jobs"}}"#, "......"), (#"{"where":{"path":"/pro*"}}"#, "xxxxxx"),
        (#"{"where":{"operation":"listProjects","method":"GET"}}"#, "xxxxxx"),
    ])
    func conditionsSelectTheRequestsThatFail(_ setting: String, _ hits: String) throws {
        on("status", try JSON.parse(setting))
        #expect(statuses(6).map { $0 == 503 ? "x" : "." }.joined() == hits)
    }

    @Test func randomFaultsAreDeterminedByTheRandomSeed() throws {
        func hits(_ seed: UInt64) throws -> [Int] {
            let world = try TestWorld { $0.randomSeed = seed }
            _ = world.control("PUT", "faults/status", ["chance": 0.5])
            return (0..<60).map { _ in world.call("GET", "/projects").status }
        }
        let first = try hits(1)
        #expect(try hits(1) == first)
        #expect(try hits(2) != first)
        #expect((15...45).contains(first.count { $0 == 503 }))
    }

    @Test func aFaultExpiresByTheWorldsClock() throws {
        on("status", ["for": "PT10M"])
        #expect(statuses(1) == [503])
        try test.advance(by: "PT10M")
        #expect(statuses(1) == [200])
        #expect(fault("status")?["left"] == 0)
    }

    @Test func oneFaultCanBeActiveUnderTwoNames() {
        on("projects", ["fault": "status", "status": 500, "where": ["path": "/projects/{id}"]])
        on(
            "jobs",
            ["fault": "status", "status": 429, "retryAfter": 7, "body": "calm down", "where": ["path": "/jobs"]])
        #expect(statuses(1, "/projects/123") == [500])
        let jobs = test.call("GET", "/jobs")
        #expect((jobs.status, jobs.text) == (429, "calm down"))
        #expect(jobs.headers.contains { $0 == ("Retry-After", "7") })
        #expect(test.control("DELETE", "faults/jobs").status == 204)
        #expect(test.control("DELETE", "faults/jobs").status == 404)
        #expect(statuses(1, "/jobs") == [200])
        #expect(statuses(1, "/projects/123") == [500])
    }

    @Test func faultsSurviveSnapshotsAndStateExportButNotAReset() throws {
        on("status", ["times": 3])
        _ = statuses(1)
        #expect(test.control("PUT", "snapshots/a").status == 201)
        #expect(statuses(3) == [503, 503, 200])
        #expect(test.control("POST", "snapshots/a/restore").status == 204)
        #expect(fault("status")?["left"] == 2)
        let seed = test.control("GET", "state").json
        let other = try TestWorld { $0.seed = .document(seed, name: "state.json") }
        #expect(other.call("GET", "/projects").status == 503)
        #expect(test.control("POST", "reset").status == 204)
        #expect(fault("status") == nil)
        #expect(statuses(1) == [200])
    }

    /// A test may switch its faults on before it sets its clock, which reloads the seed.
    @Test func settingTheClockOfAFreshWorldKeepsItsFaults() {
        on("status", ["for": "PT1M"])
        let clock = test.control("PUT", "clock", ["mode": "frozen", "now": "2024-05-01T00:00:00Z"])
        #expect(clock.status == 200)
        #expect(statuses(1) == [503])
        #expect(test.control("DELETE", "faults").status == 204)
        #expect(test.call("GET", "/projects/123").data["dateCreated"] == "2024-05-01T00:00:00Z")
    }

    @Test(arguments: [
        ("statsu", "{}", #"unknown fault "statsu""#, "did you mean status? "),
        ("mine", #"{"fault":"stall","bytes":1}"#, "bytes cannot be used with stall", "stall takes no parameters"),
        ("status", #"{"tiems":1}"#, #"unknown member "tiems""#, "did you mean times? "),
        ("status", #"{"times":0}"#, "times 0 is not a number from 1 up", ""),
        ("status", #"{"retryAfter":0.5}"#, "retryAfter 0.5 is not a whole number from 0 up", ""),
        ("status", #"{"headers":{"Retry After":"1"}}"#, #"headers: "Retry After" is not a header's name"#, ""),
        ("status", #"{"headers":{"content-length":"1"}}"#, #"headers: "content-length" is set by the connection"#, ""),
        ("status", #"{"headers":{"A":["1"]}}"#, #"headers: "A" needs a string as its value"#, ""),
        (
            "status", #"{"headers":{"A":"1\r\nB: 2"}}"#, #"headers: "A" has a line break or another control character"#,
            ""
        ),
        (
            "status", #"{"retryAfter":1,"headers":{"Retry-After":"2"}}"#,
            #"headers: "Retry-After" cannot be used with retryAfter"#, ""
        ),
        ("status", #"{"chance":2}"#, "chance 2 is not a number from 0 to 1", ""),
        ("slow", #"{"delay":"2"}"#, #"delay "2" is not a duration"#, "for example 90s"),
        (
            "status", #"{"where":{"job":7}}"#, "where.job cannot be used with status",
            "it can filter by method, path, operation"
        ),
        ("status", #"{"where":{"path":"/job"}}"#, "where matches nothing: no API has /job", "did you mean"),
        (
            "status", #"{"where":{"method":"PATCH","path":"/jobs"}}"#,
            "where matches nothing: no API has PATCH /jobs", "did you mean"
        ),
        (
            "status", #"{"where":{"operation":"listJob"}}"#, #"unknown operation "listJob""#,
            "did you mean listJobs? "
        ),
        (
            "task-fails", #"{"where":{"task":"createJob"}}"#, #"no task has the service "createJob""#,
            "expected one of create_job"
        ),
        (
            "no-leader", #"{"where":{"method":"GET"}}"#,
            "where matches nothing: no-leader never applies to such a request", ""
        ),
        (
            "classifier-down", #"{"where":{"path":"/jobs"}}"#,
            "where matches nothing: classifier-down never applies to such a request", ""
        ),
        ("follower", #"{"leader":"elsewhere"}"#, #"leader "elsewhere" is not"#, ""),
    ])
    func anInvalidFaultIsRejected(_ name: String, _ setting: String, _ error: String, _ hint: String) throws {
        let response = test.control("PUT", "faults/\(name)", try JSON.parse(setting))
        #expect(response.status == 400)
        #expect(response.json["error"]?.stringValue?.hasPrefix(error) == true, "\(response.text)")
        #expect(response.json["hint"]?.stringValue?.hasPrefix(hint) == true, "\(response.text)")
        #expect(test.control("GET", "faults").json["faults"] == [])
    }

    @Test func faultsCannotBeChangedDuringAnAdvance() throws {
        try test.world.beginAdvance(Array(#"{"by":"P1D"}"#.utf8), wall: test.wall)
        #expect(test.control("PUT", "faults/status").status == 409)
        #expect(test.control("DELETE", "faults").status == 409)
        #expect(test.control("GET", "faults").json["faults"] == [])
    }
}
