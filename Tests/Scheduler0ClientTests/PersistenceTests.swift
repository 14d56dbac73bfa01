import Scheduler0API
import Scheduler0Client
import TestTraits
import Testing

/// Calls that take more than one request: retries, redirects, pages, tasks.
@Suite(.alone) struct PersistenceTests {
    private static let job = ScriptedTransport.Step(status: 200, json: #"{"data":{"id":1},"success":true}"#)
    private static let busy = ScriptedTransport.Step(status: 503, json: #"{"data":"busy","success":false}"#)
    private static let quick = RetryPolicy(attempts: 3, firstDelay: .milliseconds(1))

    @Test func nothingIsRetriedUnlessAskedFor() async throws {
        let transport = ScriptedTransport([Self.busy, Self.job])
        let client = try client(transport)
        await #expect(throws: Scheduler0Error.self) { try await client.getJob(1) }
        #expect(transport.requests.count == 1)
    }

    @Test func readsAreRetried() async throws {
        let transport = ScriptedTransport([.failure(.unreachable("reset")), Self.busy, Self.job])
        #expect(try await client(transport, retries: Self.quick).getJob(1).id == 1)
        #expect(transport.requests.count == 3)
    }

    @Test func theLastAttemptsErrorIsThrown() async throws {
        let transport = ScriptedTransport([.failure(.timedOut)])
        let client = try client(transport, retries: Self.quick)
        await #expect(throws: Scheduler0Error.timedOut(after: .seconds(60))) { try await client.getJob(1) }
        #expect(transport.requests.count == 3)
    }

    @Test func writesAreRetriedOnlyWhenNothingWasDone() async throws {
        let refused = ScriptedTransport([Self.busy, .init(status: 202, json: #"{"data":"abc","success":true}"#)])
        #expect(try await client(refused, retries: Self.quick).createJobs([]) == "abc")
        #expect(refused.requests.count == 2)
        let lost = ScriptedTransport([.failure(.unreachable("reset"))])
        let client = try client(lost, retries: Self.quick)
        await #expect(throws: Scheduler0Error.unreachable("reset")) { try await client.createJobs([]) }
        #expect(lost.requests.count == 1)
    }

    @Test(arguments: [400, 401, 404, 429, 500]) func refusalsAreNotRetried(status: Int) async throws {
        let transport = ScriptedTransport([.init(status: status, json: #"{"data":"no","success":false}"#)])
        let client = try client(transport, retries: Self.quick)
        await #expect(throws: Scheduler0Error.self) { try await client.getJob(1) }
        #expect(transport.requests.count == 1)
    }

    @Test(.timeLimit(.minutes(1)), arguments: ["3600", "Fri, 25 Dec 2026 11:00:00 GMT"])
    func retryAfterIsObeyedUpToTheLongestDelay(value: String) async throws {
        let headers = [HeaderField("Retry-After", value), HeaderField("Date", "Fri, 25 Dec 2026 10:00:00 GMT")]
        let client = try client(
            ScriptedTransport([.init(status: 503, json: "", headers: headers), Self.job]),
            retries: RetryPolicy(attempts: 2, firstDelay: .zero, longestDelay: .milliseconds(200)))
        let elapsed = try await ContinuousClock().measure { _ = try await client.getJob(1) }
        #expect(elapsed >= .milliseconds(200))
    }

    @Test func aCancelledTaskSendsNothing() async throws {
        let transport = ScriptedTransport([Self.job])
        let task = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            try await client(transport).deleteJob(1, deletedBy: "me")
        }
        await #expect(throws: Scheduler0Error.cancelled) { try await task.value }
        #expect(transport.requests.isEmpty)
    }

    // MARK: - Redirects

    @Test(arguments: ["/v2/jobs", "../../v2/jobs", "//127.0.0.1:7070/v2/jobs#top"])
    func aRelativeLocationIsFollowed(location: String) async throws {
        let transport = ScriptedTransport([
            .init(status: 307, json: "", headers: [HeaderField("Location", location)]),
            .init(status: 200, json: #"{"data":{"total":0}}"#),
        ])
        _ = try await client(transport).listJobs(.init(limit: 5))
        #expect(transport.requests.last?.url == "http://127.0.0.1:7070/v2/jobs?limit=5")
    }

    @Test(arguments: [
        (303, ["/done"], "may have been processed"), (302, [], "without a Location"),
        (302, ["ftp://127.0.0.1/"], "not a valid http or https URL"),
    ])
    func aRedirectThatIsNotFollowedNamesTheCause(status: Int, locations: [String], cause: String) async throws {
        let headers = locations.map { HeaderField("Location", $0) }
        let transport = ScriptedTransport([.init(status: status, json: "", headers: headers)])
        let error = await #expect(throws: Scheduler0Error.self) { try await client(transport).createJobs([]) }
        #expect(error?.description.contains(cause) == true)
        #expect(transport.requests.count == 1)
    }

    @Test func aWriteIsCarriedToTheLeaderAsItIs() async throws {
        let transport = ScriptedTransport([
            .init(
                status: 302, json: #"{"data":null,"success":false}"#,
                headers: [HeaderField("Location", "http://leader:9090/api/v1/cluster/add-node")]),
            .init(status: 200, json: #"{"data":{"status":"node added"},"success":true}"#),
        ])
        _ = try await client(transport).addNode(2, nodeAddress: "a", clientAddress: "b")
        let (first, second) = (transport.requests[0], transport.requests[1])
        #expect(second.url == "http://leader:9090/api/v1/cluster/add-node?nodeId=2&nodeAddress=a&clientAddress=b")
        #expect(second.method == "POST" && second.body == first.body && second.headers == first.headers)
    }

    @Test(arguments: [
        (true, "https://a.example/s0", ["https://b.example/s0/api/v1/jobs/1"], true),
        (true, "https://a.example/s0", ["https://b.example/api/v1/jobs/1"], true),
        (true, "http://a.example", ["https://b.example/api/v1/jobs/1"], true),
        (false, "https://a.example", ["https://A.example:443/elsewhere"], true),
        (false, "https://a.example", ["https://b.example/api/v1/jobs/1"], false),
        (false, "http://a.example", ["http://a.example:81/api/v1/jobs/1"], false),
        (true, "https://a.example", ["http://a.example/api/v1/jobs/1"], false),
        (true, "https://a.example", ["https://b.example/login?next=/api/v1/jobs/1"], false),
        (true, "https://a.example", ["https://b.example/login/api/v1/jobs/1"], false),
        (true, "https://a.example", ["/login", "https://b.example/login"], false),
    ])
    func onlyAWriteToItsOwnPathLeavesTheOrigin(isWrite: Bool, base: String, locations: [String], isFollowed: Bool)
        async throws
    {
        let transport = ScriptedTransport(
            locations.map { .init(status: 302, json: "", headers: [HeaderField("Location", $0)]) }
                + [.init(status: 404, json: #"{"data":"no job","success":false}"#)])
        let client = try Scheduler0(baseURL: base, authentication: .key("key", secret: "secret"), transport: transport)
        let error = await #expect(throws: Scheduler0Error.self) {
            if isWrite { try await client.deleteJob(1, deletedBy: "me") } else { _ = try await client.getJob(1) }
        }
        #expect(transport.requests.count == locations.count + (isFollowed ? 1 : 0))
        #expect(isFollowed ? error?.status == 404 : error == .redirected(to: locations.last ?? ""))
    }

    @Test func aRedirectLoopThrows() async throws {
        let transport = ScriptedTransport([
            .init(status: 302, json: "", headers: [HeaderField("Location", "http://leader:9090/api/v1/jobs")])
        ])
        let client = try client(transport)
        await #expect(throws: Scheduler0Error.redirected(to: "http://leader:9090/api/v1/jobs")) {
            try await client.createJobs([])
        }
        #expect(transport.requests.count == 3)
    }

    // MARK: - Pages

    @Test func pagesAreFetchedAsTheyAreNeeded() async throws {
        let transport = ScriptedTransport([
            .init(
                status: 200,
                json: #"{"data":{"total":3,"offset":0,"limit":2,"jobs":[{"id":1},{"id":2}]},"success":true}"#),
            .init(
                status: 200,
                json: #"{"data":{"total":3,"offset":1,"limit":2,"jobs":[{"id":2},{"id":3}]},"success":true}"#),
        ])
        let client = try client(transport)
        var ids: [Int64] = []
        for try await job in client.jobs(.init(limit: 2)) {
            ids.append(job.id)
            if job.id == 2 { #expect(transport.requests.count == 1) }
        }
        #expect(ids == [1, 2, 3])
        #expect(transport.requests.map { $0.url.split(separator: "?")[1] } == ["limit=2&offset=0", "limit=2&offset=1"])
    }

    @Test func aListThatNeverEndsEndsAtAnEmptyPage() async throws {
        let transport = ScriptedTransport([
            .init(status: 200, json: #"{"data":{"total":99,"jobs":[{"id":1}]},"success":true}"#),
            .init(status: 200, json: #"{"data":{"total":99,"jobs":[]},"success":true}"#),
        ])
        #expect(try await client(transport).jobs().collected().map(\.id) == [1])
        #expect(transport.requests.count == 2)
    }

    // MARK: - Tasks

    private static func task(_ state: Int, _ output: String = "") -> ScriptedTransport.Step {
        .init(
            status: 200, json: #"{"data":{"requestId":"abc","state":\#(state),"output":"\#(output)"},"success":true}"#)
    }

    @Test func aTaskIsWaitedForToItsEnd() async throws {
        let transport = ScriptedTransport([Self.task(0), Self.task(1), Self.task(2), Self.task(2, "[]")])
        let task = try await client(transport).waitForTask("abc", every: .milliseconds(1))
        // A task that has just ended may be told without its output: it is asked for again.
        #expect(task.state == .success && task.output == "[]")
        #expect(transport.requests.count == 4)
    }

    @Test func anEndedTaskIsReadAgainForItsOutput() async throws {
        let late = try client(ScriptedTransport([Self.task(2), Self.task(2), Self.task(1), Self.task(2, "[]")]))
        #expect(try await late.waitForTask("abc", every: .milliseconds(1)).output == "[]")
        let failed = try client(ScriptedTransport([Self.task(3), Self.task(3, "disk full")]))
        let error = await #expect(throws: Scheduler0Error.self) { try await failed.waitForTask("abc") }
        #expect(error?.description == "task abc failed: disk full")
        let empty = ScriptedTransport([Self.task(2)])
        #expect(try await client(empty).waitForTask("abc", every: .milliseconds(1)).state == .success)
        #expect(empty.requests.count == 6)
    }

    @Test func aFailedTaskIsAnError() async throws {
        let client = try client(ScriptedTransport([Self.task(3, "disk full")]))
        let error = await #expect(throws: Scheduler0Error.self) { try await client.waitForTask("abc") }
        #expect(error?.description == "task abc failed: disk full")
    }

    @Test func aTaskIsNotWaitedForForever() async throws {
        let client = try client(ScriptedTransport([Self.task(1)]))
        await #expect(throws: Scheduler0Error.timedOut(after: .milliseconds(20))) {
            try await client.waitForTask("abc", atMost: .milliseconds(20), every: .milliseconds(1))
        }
    }

    @Test func waitingCanBeCancelled() async throws {
        let client = try client(ScriptedTransport([Self.task(1)]))
        let waiting = Task { try await client.waitForTask("abc", every: .seconds(60)) }
        try await Task.sleep(for: .milliseconds(20))
        waiting.cancel()
        await #expect(throws: Scheduler0Error.cancelled) { try await waiting.value }
    }
}
