import Logging
import MockCore
import SocketTesting
import TestTraits
import Testing
import WireJSON

@testable import MockServer

/// The event stream. Documented: product decisions, `events`.
@Suite("Events", .alone)
struct EventTests {
    private struct Event: Equatable {
        let id: Int64
        let name: String
        let data: JSON
    }

    /// Parses the events that a listener has received so far.
    private func events(_ connection: RawConnection) -> [Event] {
        connection.text.split(separator: "id: ").dropFirst().compactMap { block in
            let lines = block.split(whereSeparator: \.isNewline)
            guard lines.count > 2, let id = Int64(lines[0]), let data = try? JSON.parse(String(lines[2].dropFirst(6)))
            else { return nil }
            return Event(id: id, name: String(lines[1].dropFirst(7)), data: data)
        }
    }

    private func listen(_ server: RunningServer, _ query: String = "", _ headers: String = "") async throws
        -> RawConnection
    {
        let connection = try await RawConnection.open(port: server.port)
        try await connection.send(request("GET", "/__admin/events\(query)", headers: headers))
        _ = try await eventually("the beginning of the stream") { connection.text.contains("listening") ? () : nil }
        return connection
    }

    private func hear(_ name: String, _ connection: RawConnection) async throws -> Event {
        try await eventually("\(name); so far \(connection.text)") { events(connection).first { $0.name == name } }
    }

    @Test func aListenerGetsRequestClockJobAndDeliveryEvents() async throws {
        try await withServer { server in
            let listener = try await listen(server)
            _ = try await server.send("GET", "/api/v1/projects")
            #expect(try await hear("request", listener).data["path"] == "/api/v1/projects")
            let freeze = #"{"mode":"frozen","now":"2026-01-01T00:00:00Z"}"#
            _ = try await server.send("PUT", "/__admin/clock", body: freeze)
            #expect(try await hear("clock", listener).data["now"] == "2026-01-01T00:00:00Z")
            _ = try await server.send("POST", "/__admin/jobs", body: #"{"spec":"0 9 * * *"}"#)
            _ = try await hear("job", listener)
            _ = try await server.send("POST", "/__admin/clock/advance", body: #"{"by":"P1D"}"#)
            #expect(try await hear("delivery", listener).data["outcome"] == "success")
            let ids = events(listener).map(\.id)
            #expect(ids == ids.sorted())
            await listener.close()
        }
    }

    @Test func aListenerResumesAfterItsLastEventID() async throws {
        try await withServer { server in
            let first = try await listen(server)
            for _ in 1...3 { _ = try await server.send("GET", "/api/v1/projects") }
            _ = try await eventually("three requests") { events(first).count == 3 ? () : nil }
            let heard = events(first)
            await first.close()
            _ = try await server.send("GET", "/api/v1/executors")
            for (query, headers) in [("?since=\(heard[1].id)", ""), ("", "Last-Event-ID: \(heard[1].id)\r\n")] {
                let again = try await listen(server, query, headers)
                _ = try await eventually("what was missed") { events(again).count == 2 ? () : nil }
                #expect(events(again)[0] == heard[2])
                #expect(events(again)[1].data["path"] == "/api/v1/executors")
                await again.close()
            }
            // An ID this low can only come from an earlier server.
            let stranger = try await listen(server, "?since=7")
            _ = try await hear("missed", stranger)
            await stranger.close()
        }
    }

    /// A listener that does not read delays neither the world nor other listeners.
    @Test func aSlowListenerHoldsNobodyUp() async throws {
        try await withServer {
            $0.limits.write = .milliseconds(300)
        } body: { server in
            let slow = try await listen(server)
            try await slow.setReading(false)
            let live = try await listen(server)
            let freeze = #"{"mode":"frozen","now":"2026-01-01T00:00:00Z"}"#
            _ = try await server.send("PUT", "/__admin/clock", body: freeze)
            _ = try await server.send("POST", "/__admin/jobs", body: #"{"spec":"*/10 * * * * *"}"#)
            let advanced = try await server.send("POST", "/__admin/clock/advance", body: #"{"by":"PT2H"}"#)
            #expect(advanced.json?["fired"] == 720)
            #expect(try await hear("progress", live).data["to"] == "2026-01-01T02:00:00Z")
            // A quiet stream must outlast the write timeout.
            try await Task.sleep(for: .milliseconds(500))
            let seen = events(live).count
            _ = try await server.send("GET", "/api/v1/projects")
            _ = try await eventually("an event after the silence") { events(live).count > seen ? () : nil }
            await slow.close()
            await live.close()
        }
    }

    @Test func aCancelledListenerIsUnregistered() async throws {
        let feed = EventFeed(firstID: 1)
        guard case .produced(_, let produce) = EventStream(feed: feed, since: nil).response.encoded else {
            Issue.record("not a stream")
            return
        }
        let listener = Task { try await produce { _ in } }
        _ = try await eventually("the listener") { feed.listeners == 1 ? () : nil }
        listener.cancel()
        _ = await listener.result
        #expect(feed.listeners == 0)
    }

    @Test func aDroppedWorldEndsItsStreamsAndAStopEndsAll() async throws {
        var last: RawConnection?
        try await withServer { server in
            let named = try await RawConnection.open(port: server.port)
            try await named.send(request("GET", "/worlds/a/__admin/events"))
            _ = try await eventually("the stream") { named.text.contains("listening") ? () : nil }
            _ = try await server.send("DELETE", "/__admin/worlds/a")
            _ = try await eventually("the last chunk") { named.text.hasSuffix("\r\n0\r\n\r\n") ? () : nil }
            await named.close()
            last = try await listen(server)
        }
        try await last?.closedByServer()
    }

    @Test(.without("first-run-at-once")) func aWebhookCanBeSentAgain() async throws {
        try await withServer { server in
            _ = try await server.send("POST", "/__admin/jobs", body: #"{"spec":"0 9 * * *","data":"tea"}"#)
            _ = try await server.send("POST", "/__admin/jobs/1/run")
            let again = try await server.send("POST", "/__admin/deliveries/1/send")
            #expect(again.json?["id"] == 2)
            #expect(again.json?["jobIds"] == [1])
            let bodies = try await server.send("GET", "/__admin/sinks/quickstart").json?["received"]?.arrayValue
            #expect(bodies?.count == 2)
            #expect(bodies?.first?["body"] == bodies?.last?["body"])
            #expect(try await server.send("POST", "/__admin/deliveries/9/send").status == 404)
        }
    }
}

/// The web UI's files. Their behaviour is tested in a browser (`IntegrationTests/page`).
@Suite(.alone) struct PageFileTests {
    @Test func theWebUIHasAStrictPolicyAndCreatesNoWorld() async throws {
        try await withServer { server in
            for target in ["/", "/worlds/a/", "/worlds/a/style.css", "/style.css"] {
                let file = try await server.send("GET", target, headers: "")
                #expect(file.status == 200)
                let policy = file.header("Content-Security-Policy") ?? ""
                #expect(policy.contains("default-src 'none'") && !policy.contains("unsafe"))
            }
            #expect(try await server.send("GET", "/worlds/a", headers: "").header("Location") == "/worlds/a/")
            #expect(try await server.send("POST", "/", headers: "").status == 405)
            #expect(try await server.send("GET", "/", headers: "Origin: http://evil.example\r\n").status == 403)
            let worlds = try await server.send("GET", "/worlds/a/__admin/worlds", headers: "")
            #expect(worlds.json?["worlds"]?.arrayValue?.count == 1)
        }
    }

    @Test func withoutTheControlAPIThereIsNoWebUI() async throws {
        try await withServer {
            $0.admin = .nobody
        } body: { server async throws in
            for target in ["/", "/worlds/a/", "/worlds/a", "/page.js"] {
                #expect(try await server.send("GET", target, headers: "").body == "404 page not found\n")
            }
        }
    }
}
