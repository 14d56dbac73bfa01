import Logging
import MockCore
import MockServer
import SocketTesting
import Synchronization
import TestTraits
import Testing
import WireJSON

/// The request log, the delivery log and the server's log. Documented: product decisions, `requests`, `deliveries`.
@Suite("The record", .alone)
struct RecordTests {
    private func rows(_ server: RunningServer, _ target: String) async throws -> [JSON] {
        let answer = try await server.send("GET", "/__admin/\(target)", headers: "")
        #expect(answer.status == 200, "\(answer.body)")
        let name = target.prefix { $0 != "?" }
        return try #require(answer.json?[String(name)]?.arrayValue)
    }

    /// Creates an executor whose webhooks go to `url`, and a job that uses it.
    private func hook(_ server: RunningServer, _ url: String, _ job: String) async throws {
        let body = #"{"name":"h","type":"webhook_url","webhookUrl":"\#(url)","webhookMethod":"POST","createdBy":"t"}"#
        let executor = try await server.send("POST", "/api/v1/executors", body: body)
        let id = try #require(executor.json?["data"]?["id"]?.intValue)
        let jobs = #"[{"projectId":123,"timezone":"UTC","executorId":\#(id),\#(job)}]"#
        #expect(try await server.send("POST", "/api/v1/jobs", body: jobs).status == 202)
    }

    @Test func everyRequestIsLoggedWithItsResponse() async throws {
        try await withServer { server in
            _ = try await server.send("GET", "/api/v1/projects?limit=1")
            _ = try await server.send("POST", "/api/v1/projects", body: #"{"name":"a"}"#)
            _ = try await server.send("GET", "/worlds/other/api/v1/projects")
            let all = try await rows(server, "requests")
            #expect(all.map { $0["operation"] } == ["listProjects", "createProject"])
            #expect(all.map { $0["status"] } == [200, 400])
            #expect(all[0]["query"] == "limit=1")
            // The request lacks fields that the OpenAPI document requires.
            #expect(all[1]["violations"]?[0]?["in"] == "request")
            for filter in [
                "method=post", "path=/projects&status=400", "path=/api/v1/pro*&since=1", "operation=createProject",
            ] {
                #expect(try await rows(server, "requests?\(filter)").map { $0["id"] } == [2], "\(filter)")
            }
            let whole = try await server.send("GET", "/__admin/requests/2").json
            #expect(whole?["request"]?["body"] == ["name": "a"])
            #expect(whole?["answer"]?["body"]?["success"] == false)
            #expect(try await server.send("DELETE", "/__admin/requests").status == 204)
            #expect(try await rows(server, "requests") == [])
            _ = try await server.send("GET", "/api/v1/projects")
            #expect(try await rows(server, "requests").map { $0["id"] } == [3])
            #expect(try await server.send("POST", "/__admin/reset").status == 204)
            #expect(try await rows(server, "requests") == [])
        }
    }

    /// Documented: product decisions, section 9, and section 12.
    @Test func flaskRequestsUnderACustomPrefixAreLogged() async throws {
        try await withServer {
            $0.flaskPrefix = "/api/scheduler"
        } body: { server in
            let job = #"{"id":"a","func":"m:f","trigger":"interval","seconds":30}"#
            #expect(try await server.send("POST", "/api/scheduler/jobs", headers: "", body: job).status == 200)
            let change = #"{"seconds":60}"#
            let answer = try await server.send("PATCH", "/api/scheduler/jobs/a", headers: "", body: change)
            #expect(answer.header("X-Mock-Differs") == "patch-needs-trigger")
            #expect(try await server.send("POST", "/api/scheduler/jobs", headers: "", body: "tea").status == 400)
            #expect(try await server.send("GET", "/scheduler/jobs").status == 404)
            let rows = try await rows(server, "requests")
            #expect(rows.prefix(3).map { $0["status"] } == [200, 200, 400])
            #expect(rows[1]["differences"]?[0]?["name"] == "patch-needs-trigger")
            #expect(rows[2]["hint"] == "the body is not valid JSON")
        }
    }

    @Test func theRequestLogAndItsHARMaskSecrets() async throws {
        try await withServer { server in
            _ = try await server.send("POST", "/api/v1/credentials", body: #"{"createdBy":"t","scopes":["read"]}"#)
            let created = try await server.send("GET", "/api/v1/credentials/1")
            let secret = created.json?["data"]?["apiSecret"]?.stringValue ?? "api-secret"
            for target in ["requests/1", "requests/2", "requests.har"] {
                let shown = try await server.send("GET", "/__admin/\(target)").body
                #expect(!shown.contains("api-secret") && !shown.contains(secret), "\(target)")
            }
        }
    }

    @Test func anUnknownPathIsLoggedWithTheNearestRoute() async throws {
        try await withServer { server in
            _ = try await server.send("GET", "/api/v1/job/11")
            _ = try await server.send("GET", "/v1/jobs")
            let whole = try await server.send("GET", "/__admin/requests/1").json
            #expect(whole?["nearest"]?[0] == #"GET /api/v1/jobs/{id}: "job" should be "jobs""#)
            #expect(whole?["operation"] == .null)
            let other = try await server.send("GET", "/__admin/requests/2").json
            #expect(other?["hint"]?.stringValue?.contains(#"GET /api/v1/jobs: "v1" is an extra segment"#) == true)
        }
    }

    @Test func aListWaitsForRowsThatAreNotThereYet() async throws {
        try await withServer { server in
            let waiting = try await RawConnection.open(port: server.port)
            try await waiting.send(request("GET", "/__admin/requests?path=/projects&atLeast=2&within=PT20S"))
            _ = try await server.send("GET", "/api/v1/projects")
            try await Task.sleep(for: .milliseconds(50))
            #expect(waiting.text.isEmpty)
            _ = try await server.send("GET", "/api/v1/projects")
            #expect(try await waiting.response().json?["total"] == 2)
            let late = try await server.send("GET", "/__admin/requests?path=/projects&atLeast=3&within=PT0.1S")
            #expect(late.status == 408)
            #expect(late.json?["total"] == 2)
        }
    }

    @Test func aSinkWaitsForItsWebhook() async throws {
        try await withServer { server in
            let waiting = try await RawConnection.open(port: server.port)
            try await waiting.send(request("GET", "/__admin/sinks/quickstart?atLeast=1&within=PT20S"))
            let job = #"[{"projectId":123,"timezone":"UTC","executorId":456,"startDate":"2020-01-01T00:00:00Z"}]"#
            #expect(try await server.send("POST", "/api/v1/jobs", body: job).status == 202)
            #expect(try await waiting.response().json?["total"] == 1)
        }
    }

    /// The reason is in the delivery log, in the response of `run`, and in the server's log at its default level.
    @Test func aFailedWebhookSaysWhy() async throws {
        let log = LogLines()
        let url = closedURL
        try await withServer {
            $0.logger = log.logger
        } body: { server in
            try await hook(server, "\(url)/hook?token=s3cret", #""spec":"0 9 * * *""#)
            let ran = try await server.send("POST", "/__admin/jobs/1/run").json
            #expect(ran?["state"] == "failed")
            #expect(ran?["reason"] == "nothing listens there")
            let id = try #require(ran?["deliveries"]?[0]?.intValue)
            let row = try await server.send("GET", "/__admin/deliveries/\(id)").json
            #expect(row?["reason"] == "nothing listens there")
            #expect(row?["status"] == .null)
            #expect(row?["url"]?.stringValue?.contains("s3cret") == false)
            #expect(row?["request"]?["body"]?["job"]?["id"] == 1)
        }
        let lines = log.lines.filter { $0.contains("nothing listens there") }
        #expect(lines.count == 1)
        #expect(lines.first?.hasPrefix("warning webhook POST \(url)/hook") == true, "\(log.lines)")
        #expect(!log.lines.joined().contains("s3cret"))
    }

    @Test(.without("first-run-at-once", "retries-of-retries")) func theAttemptsOfOneRunAreFoundByItsInstant()
        async throws
    {
        let receiver = try await ScriptedServer.start(responses: ["HTTP/1.1 503 Busy\r\nContent-Length: 4\r\n\r\nbusy"])
        try await withServer { server in
            let frozen = #"{"mode":"frozen","now":"2026-01-01T00:30:00Z"}"#
            _ = try await server.send("PUT", "/__admin/clock", body: frozen)
            try await hook(server, receiver.url, #""spec":"0 * * * *","retryMax":2"#)
            _ = try await server.send("POST", "/__admin/clock/advance", body: #"{"by":"PT1H31M"}"#)
            #expect(try await rows(server, "deliveries?job=1&outcome=failed").count == 6)
            let run = try await rows(server, "deliveries?job=1&near=2026-01-01T01:59:00Z")
            #expect(run.map { $0["attempt"] } == [1, 2, 3])
            #expect(run.map { $0["at"] } == ["2026-01-01T02:00:00Z", "2026-01-01T02:00:05Z", "2026-01-01T02:00:10Z"])
            try await eventually("the body of the answer") {
                let row = try await server.send("GET", "/__admin/deliveries/1").json
                return row?["answer"]?["body"] == "busy" ? () : nil
            }
            #expect(try await server.send("GET", "/__admin/deliveries?near=2026-01-01T01:59:00Z").status == 400)
        }
        try await receiver.stop()
    }

    @Test(arguments: [
        ("", "send the headers X-API-Key and X-Secret-Key"),
        ("X-API-Key: api-key\r\nX-Secret-Key: wrong\r\n", "the secret does not match this API key"),
        ("X-API-Key: other\r\nX-Secret-Key: wrong\r\n", "unknown API key"),
    ])
    func aRefusedLoginIsExplainedInTheLog(_ headers: String, _ words: String) async throws {
        let log = LogLines()
        try await withServer {
            $0.logger = log.logger
        } body: { server in
            for _ in 1...3 {
                let refused = try await server.send("GET", "/api/v1/jobs", headers: headers)
                #expect(refused.json?["data"] == "unauthorized request - cannot determine authentication type")
            }
            #expect(try await rows(server, "requests")[0]["hint"]?.stringValue?.contains(words) == true)
        }
        // The three identical failures are logged once.
        #expect(log.lines.count { $0.hasPrefix("notice 401 for GET /api/v1/jobs: \(words)") } == 1, "\(log.lines)")
    }
}

/// What a server has logged, each line with its level.
final class LogLines: Sendable {
    private let kept = Mutex<[String]>([])

    var lines: [String] { kept.withLock { $0 } }

    var logger: Logger { Logger(label: "test") { _ in Handler(output: self) } }

    private struct Handler: LogHandler {
        let output: LogLines
        var metadata: Logger.Metadata = [:]
        var logLevel = Logger.Level.info

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) { output.kept.withLock { $0.append("\(event.level) \(event.message)") } }
    }
}
