import Foundation
import MockServer
import SocketTesting
import TestTraits
import Testing
import WireJSON

/// Faults as clients and receivers meet them. Documented: product decisions, section 8.
@Suite("Faults", .alone)
struct FaultTests {
    private func on(_ server: RunningServer, _ name: String, _ setting: String = "{}") async throws {
        let answer = try await server.send("PUT", "/__admin/faults/\(name)", headers: "", body: setting)
        #expect(answer.status == 200, "\(answer.body)")
    }

    private func rows(_ server: RunningServer, _ list: String) async throws -> [JSON] {
        let answer = try await server.send("GET", "/__admin/\(list)", headers: "")
        return try #require(answer.json?[list]?.arrayValue, "\(answer.body)")
    }

    private let project = request(
        "POST", "/api/v1/projects", headers: apiHeaders, body: #"{"name":"n","description":"d","createdBy":"t"}"#)

    /// The request is carried out, and its client does not learn it.
    @Test(arguments: ["reset", "garbage", "cut"])
    func aWriteTakesEffectAlthoughItsResponseIsLost(_ name: String) async throws {
        try await withServer { server in
            try await on(server, name, #"{"times":1}"#)
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send(project)
            try await connection.closedByServer()
            #expect(connection.isResetByServer == (name == "reset"))
            let body = connection.text.components(separatedBy: "\r\n\r\n").dropFirst().joined()
            #expect(name == "cut" ? body.utf8.count == 10 : !connection.text.hasPrefix("HTTP"))
            let list = try await server.send("GET", "/api/v1/projects")
            #expect(list.json?["data"]?["total"] == 2)
            let row = try await rows(server, "requests")[0]
            #expect(row["fault"] == .string(name))
            #expect(row["status"] == (name == "cut" ? 201 : .null))
        }
    }

    @Test func aStalledClientGetsNothing() async throws {
        try await withServer { server in
            try await on(server, "stall", #"{"times":1}"#)
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send(project)
            // Once the request is in the log, the server has finished handling it.
            let waits = "/__admin/requests?atLeast=1&within=PT10S"
            #expect(try await server.send("GET", waits, headers: "").status == 200)
            try await Task.sleep(for: .milliseconds(100))
            #expect(connection.text.isEmpty && !connection.isClosedByServer)
            await connection.close()
        }
    }

    @Test func aStaleConnectionClosesWhenItIsUsedAgain() async throws {
        try await withServer { server in
            try await on(server, "closed-keep-alive", #"{"times":1}"#)
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send(project)
            #expect(try await connection.response().status == 201)
            #expect(!connection.isClosedByServer)
            try await connection.send(project)
            try await connection.closedByServer()
        }
    }

    @Test func theSlowFaultDelaysTheResponse() async throws {
        try await withServer { server in
            try await on(server, "slow", #"{"delay":"PT0.3S","times":1}"#)
            let start = ContinuousClock.now
            let answer = try await server.send("GET", "/api/v1/projects")
            #expect(answer.status == 200)
            #expect(answer.header("X-Mock-Fault") == "slow")
            #expect(ContinuousClock.now - start >= .milliseconds(300))
            #expect((try await rows(server, "requests")[0]["milliseconds"]?.doubleValue ?? 0) >= 300)
        }
    }

    /// With a frozen clock none of these faults takes real time.
    @Test(
        .without("first-run-at-once"),
        arguments: [
            ("webhook-status", "answered 500"), ("webhook-refused", "nothing listens there"),
            ("webhook-timeout", "no answer in time"),
        ])
    func aFaultFailsAWebhookBeforeItReachesTheReceiver(_ name: String, _ reason: String) async throws {
        try await withServer { server in
            try await on(server, name, #"{"times":1}"#)
            _ = try await server.send("PUT", "/__admin/clock", headers: "", body: #"{"mode":"frozen"}"#)
            let job = #"[{"projectId":123,"timezone":"UTC","spec":"0 9 * * *","executorId":456}]"#
            #expect(try await server.send("POST", "/api/v1/jobs", body: job).status == 202)
            let run = try await server.send("POST", "/__admin/jobs/1/run", headers: "")
            #expect([run.json?["state"], run.json?["reason"]] == ["failed", .string(reason)])
            let row = try await rows(server, "deliveries")[0]
            #expect([row["outcome"], row["reason"], row["fault"]] == ["failed", .string(reason), .string(name)])
            let advance = try await server.send("POST", "/__admin/clock/advance", headers: "", body: #"{"by":"P1D"}"#)
            #expect(advance.json?["succeeded"] == 1)
            let sink = try await server.send("GET", "/__admin/sinks/quickstart", headers: "")
            #expect(sink.json?["total"] == 1)
        }
    }
}
