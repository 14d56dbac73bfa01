import MockCore
import SocketTesting
import TestTraits
import Testing
import WireJSON

@testable import MockServer

/// Receivers that accept a webhook and never respond.
@Suite(.alone) struct HangingReceiverTests {
    /// A server with `count` jobs for a receiver that hangs, each with `fields`.
    private func withHangingJobs(
        _ count: Int, _ fields: String, isFrozen: Bool, _ body: (RunningServer) async throws -> Void
    ) async throws {
        let hang: @Sendable (HTTPRequest) async -> HTTPResponse = { _ in
            var response = HTTPResponse(status: 200)
            response.wireFault = .stall
            return response
        }
        try await withResponder(hang) { port in
            try await withServer { server in
                if isFrozen {
                    let clock = #"{"mode":"frozen","now":"2026-01-01T00:00:00Z"}"#
                    try #require(try await server.send("PUT", "/__admin/clock", body: clock).status == 200)
                }
                let made = try await server.send(
                    "POST", "/api/v1/executors",
                    body: """
                        {"name":"hang","type":"webhook_url","webhookUrl":"http://127.0.0.1:\(port)/",
                         "webhookMethod":"POST","createdBy":"me"}
                        """)
                let executor = try #require(made.json?["data"]?["id"]?.intValue)
                let job = #"{"projectId":123,"timezone":"UTC","executorId":\#(executor),\#(fields)}"#
                let jobs = "[" + Array(repeating: job, count: count).joined(separator: ",") + "]"
                try #require(try await server.send("POST", "/api/v1/jobs", body: jobs).status == 202)
                try await body(server)
            }
        }
    }

    @Test func aHangingReceiverDoesNotDelayOtherReceivers() async throws {
        try await withHangingJobs(40, #""spec":"@every 1s""#, isFrozen: false) { server in
            let job = #"[{"projectId":123,"timezone":"UTC","executorId":456,"spec":"@every 1s"}]"#
            try #require(try await server.send("POST", "/api/v1/jobs", body: job).status == 202)
            try await eventually("three webhooks of the healthy job", within: .seconds(8)) {
                let sink = try await server.send("GET", "/__admin/sinks/quickstart")
                return sink.json?["received"]?.arrayValue?.count ?? 0 >= 3 ? () : nil
            }
        }
    }

    private static let hourly = #""spec":"0 * * * *","startDate":"2026-01-01T00:30:00Z""#

    /// Begins an advance over three instants, and waits until it hangs at the first.
    private func beginAdvance(_ server: RunningServer) async throws -> RawConnection {
        let advancing = try await RawConnection.open(port: server.port)
        try await advancing.send(request("POST", "/__admin/clock/advance", body: #"{"by":"PT3H"}"#))
        try await eventually("the first instant") {
            let clock = try await server.send("GET", "/__admin/clock").json
            return clock?["now"] == "2026-01-01T01:00:00Z" ? () : nil
        }
        return advancing
    }

    @Test(.without("first-run-at-start-date")) func anAdvanceThatWaitsForAHangingReceiverCanBeEnded() async throws {
        try await withHangingJobs(3, Self.hourly, isFrozen: true) { server in
            #expect(try await server.send("DELETE", "/__admin/clock/advance").status == 409)
            let advancing = try await beginAdvance(server)
            let ended = try await server.send("DELETE", "/__admin/clock/advance")
            #expect(ended.status == 200)
            #expect(ended.json?["to"] == "2026-01-01T01:00:00Z")
            #expect(ended.json?["fired"] == 3)
            #expect(try await advancing.response(within: .seconds(2)).json == ended.json)
        }
    }

    @Test(.without("first-run-at-start-date")) func aResetEndsTheAdvance() async throws {
        try await withHangingJobs(3, Self.hourly, isFrozen: true) { server in
            let advancing = try await beginAdvance(server)
            #expect((200..<300).contains(try await server.send("POST", "/__admin/reset").status))
            #expect(try await advancing.response(within: .seconds(2)).status == 200)
            let jobs = try await server.send("GET", "/api/v1/jobs")
            #expect(jobs.json?["data"]?["total"] == 0)
        }
    }

    @Test(.without("first-run-at-start-date")) func aWebhookFromBeforeAResetIsNotLogged() async throws {
        try await withHangingJobs(1, Self.hourly, isFrozen: true) { server in
            let advancing = try await beginAdvance(server)
            #expect(try await server.send("POST", "/__admin/reset").status == 204)
            #expect(try await advancing.response().status == 200)
            try await Task.sleep(for: .milliseconds(200))
            #expect(try await server.send("GET", "/__admin/deliveries").json?["total"] == 0)
        }
    }
}
