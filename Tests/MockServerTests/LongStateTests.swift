import MockServer
import SocketTesting
import TestTraits
import Testing
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Large state documents can be saved and loaded without blocking other requests.
@Suite("Long states", .alone)
struct LongStateTests {
    private static let long = Duration.seconds(60)

    /// 9 MB of projects, more than any other request may have.
    private static let state: String = {
        let text = String(repeating: "x", count: 10_000)
        let projects = (1...900).map { #"{"id":\#($0),"accountId":123,"name":"p\#($0)","description":"\#(text)"}"# }
        let key = #"{"accountId":123,"id":1,"apiKey":"api-key","apiSecret":"api-secret","scopes":["read","write"]}"#
        return #"{"accounts":[{"id":123,"name":"a"}],"credentials":[\#(key)],"projects":["#
            + projects.joined(separator: ",") + "]}"
    }()

    @Test(arguments: [nil, "state.db"])
    func aStateAboveTheBodyLimitSurvivesARoundTrip(_ file: String?) async throws {
        let path = file.map {
            FileManager.default.temporaryDirectory.appendingPathComponent("\(UInt32.random(in: 0 ... .max))-\($0)").path
        }
        try await withServer {
            $0.databasePath = path
        } body: { server in
            let put = try await server.send("PUT", "/__admin/state", body: Self.state, within: Self.long)
            #expect(put.status == 204, "\(put.body)")
            #expect(try await server.send("GET", "/api/v1/projects").json?["data"]?["total"] == 900)
            let given = try await server.send("GET", "/__admin/state", within: Self.long).body
            #expect(given.utf8.count > 9_000_000)
            #expect(
                try await server.send("PUT", "/worlds/b/__admin/state", body: given, within: Self.long).status == 204)
            #expect(try await server.send("GET", "/worlds/b/__admin/state", within: Self.long).body == given)
        }
    }

    @Test func aLongStateThatIsWrongChangesNothing() async throws {
        try await withServer { server in
            let before = try await server.send("GET", "/__admin/state", within: Self.long).body
            let wrong = Self.state.dropLast(3) + #","more":1}]}"#
            let refused = try await server.send("PUT", "/__admin/state", body: String(wrong), within: Self.long)
            #expect(refused.status == 400)
            #expect(refused.json?["error"]?.stringValue?.contains("/projects/899/more") == true, "\(refused.body)")
            #expect(
                try await server.send("PUT", "/__admin/state", body: String(Self.state.dropLast(2)), within: Self.long)
                    .status == 400)
            #expect(try await server.send("GET", "/__admin/state", within: Self.long).body == before)
        }
    }

    @Test func otherRoutesKeepTheBodyLimit() async throws {
        try await withServer { server in
            let refused = try await server.send("POST", "/api/v1/projects", body: Self.state)
            #expect(refused.status == 413)
        }
    }

    @Test func otherWorldsAreServedWhileAStateLoads() async throws {
        try await withServer { server in
            async let put = (
                server.send("PUT", "/worlds/a/__admin/state", body: Self.state, within: Self.long), ContinuousClock.now
            )
            for _ in 1...3 {
                try await Task.sleep(for: .milliseconds(50))
                #expect(try await server.send("GET", "/api/v1/projects").status == 200)
            }
            let served = ContinuousClock.now
            let (loaded, end) = try await put
            #expect(loaded.status == 204)
            #expect(served < end)
        }
    }
}
