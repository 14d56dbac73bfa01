import MockCore
import SocketTesting
import TestTraits
import Testing
import WireJSON

@testable import MockServer

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

@Suite("Worlds", .alone)
struct WorldsTests {
    private func projectCount(_ server: RunningServer, _ world: String) async throws -> Int64? {
        try await server.send("GET", "\(world)/api/v1/projects").json?["data"]?["total"]?.intValue
    }

    private func createProject(_ server: RunningServer, _ world: String, name: String = "one") async throws {
        let body = #"{"name":"\#(name)","description":"of this world","createdBy":"test"}"#
        let response = try await server.send("POST", "\(world)/api/v1/projects", body: body)
        #expect(response.status == 201, "\(response.body)")
    }

    @Test func worldsNeverSeeEachOther() async throws {
        try await withServer { server in
            let seeded = try await projectCount(server, "")
            for world in ["", "/worlds/a"] { try await createProject(server, world) }
            try await createProject(server, "/worlds/a", name: "two")
            let base = try #require(seeded)
            #expect(try await projectCount(server, "") == base + 1)
            #expect(try await projectCount(server, "/worlds/a") == base + 2)
            #expect(try await projectCount(server, "/worlds/b") == base)
        }
    }

    @Test func aPathWithEmptyOrDotSegmentsIsRedirected() async throws {
        try await withServer { server in
            let answer = try await server.send("GET", "/worlds/..//api/v1/projects?limit=1&offset=0")
            #expect(answer.status == 301)
            #expect(answer.body == "")
            #expect(answer.header("Location") == "/api/v1/projects?limit=1&offset=0")
            #expect(try await server.send("GET", "/__admin/worlds").json?["worlds"]?.arrayValue?.count == 1)
        }
    }

    @Test(.without("first-run-at-once")) func deletingAWorldEndsItsAdvanceWith410() async throws {
        let hang: @Sendable (HTTPRequest) async -> HTTPResponse = { _ in
            var response = HTTPResponse(status: 200)
            response.wireFault = .stall
            return response
        }
        try await withResponder(hang) { port in
            try await withServer { server in
                let world = "/worlds/a"
                let clock = #"{"mode":"frozen","now":"2026-01-01T00:00:00Z"}"#
                #expect(try await server.send("PUT", "\(world)/__admin/clock", body: clock).status == 200)
                let hook =
                    #"{"name":"h","type":"webhook_url","webhookUrl":"http://127.0.0.1:\#(port)/","webhookMethod":"POST","createdBy":"me"}"#
                let made = try await server.send("POST", "\(world)/api/v1/executors", body: hook)
                let executor = try #require(made.json?["data"]?["id"]?.intValue)
                let job = #"[{"projectId":123,"timezone":"UTC","executorId":\#(executor),"spec":"0 9 * * *"}]"#
                #expect(try await server.send("POST", "\(world)/api/v1/jobs", body: job).status == 202)
                let advancing = try await RawConnection.open(port: server.port)
                try await advancing.send(request("POST", "\(world)/__admin/clock/advance", body: #"{"by":"P1D"}"#))
                try await eventually("the run") {
                    let clock = try await server.send("GET", "\(world)/__admin/clock").json
                    return clock?["now"] == "2026-01-01T09:00:00Z" ? () : nil
                }
                #expect(try await server.send("DELETE", "/__admin/worlds/a").status == 204)
                let end = try await advancing.response()
                #expect(end.status == 410)
                #expect(end.json?["error"] == "the world was deleted")
            }
        }
    }

    /// Two worlds may back up in the same second; neither reaches the files of the other.
    @Test(.without("any-path-is-restored")) func worldsKeepTheirBackupsApart() async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
            "backups-\(UInt32.random(in: 0 ... .max))")
        try await withServer {
            $0.world.backupDirectory = folder.path
        } body: { server in
            for world in ["", "/worlds/a"] {
                #expect(try await server.send("POST", "\(world)/api/v1/cluster/backup").status == 202)
            }
            let own = try FileManager.default.contentsOfDirectory(atPath: "\(folder.path)/worlds/a")
            #expect(own.count == 1)
            let body = #"{"filePath":"../../\#(own.first ?? "")"}"#
            #expect(try await server.send("POST", "/worlds/a/api/v1/cluster/restore", body: body).status == 400)
        }
    }

    @Test func aSinksNameIsDecodedAndARepeatedHeaderIsAList() async throws {
        try await withServer { server in
            _ = try await server.send("POST", "/__sink/a%20b", headers: "X-A: 1\r\nX-A: 2\r\n")
            let received = try await server.send("GET", "/__admin/sinks/a%20b").json?["received"]?[0]
            #expect(received?["headers"]?["x-a"] == "1, 2")
        }
    }

    @Test func theWorldNamedDefaultIsTheDefaultWorld() async throws {
        try await withServer { server in
            let seeded = try #require(try await projectCount(server, ""))
            try await createProject(server, "/worlds/default")
            #expect(try await projectCount(server, "") == seeded + 1)
        }
    }

    @Test func worldsAreListedAndDropped() async throws {
        try await withServer { server in
            let seeded = try #require(try await projectCount(server, ""))
            for world in ["/worlds/b", "/worlds/a.1_x-Y"] { try await createProject(server, world) }
            let list = try await server.send("GET", "/__admin/worlds").json?["worlds"]?.arrayValue
            #expect(list?.map { $0["name"]?.stringValue } == ["default", "a.1_x-Y", "b"])
            #expect(list?.last?["basePath"] == "/worlds/b")

            #expect(try await server.send("DELETE", "/__admin/worlds/b").status == 204)
            #expect(try await projectCount(server, "/worlds/b") == seeded)
            let gone = try await server.send("DELETE", "/__admin/worlds/never")
            #expect(gone.status == 404)
            #expect(gone.json?["error"]?.stringValue?.contains("never") == true)
            #expect(try await server.send("DELETE", "/__admin/worlds/default").status == 409)
        }
    }

    @Test func beyondTheLimitNoWorldIsMade() async throws {
        try await withServer {
            $0.worldLimit = 2
        } body: { server in
            for world in ["/worlds/a", "/worlds/b"] { try await createProject(server, world) }
            let refused = try await server.send("GET", "/worlds/c/api/v1/healthcheck")
            #expect(refused.status == 503)
            #expect(refused.json?["data"]?.stringValue?.contains("DELETE /__admin/worlds/") == true)
            #expect(try await server.send("DELETE", "/__admin/worlds/a").status == 204)
            #expect(try await server.send("GET", "/worlds/c/api/v1/healthcheck").status == 200)
        }
    }

    @Test func aNameThatNoWorldCanHaveIsRefusedWithTheRule() async throws {
        try await withServer { server in
            for target in [
                "/worlds/a%2Fb/api/v1/projects", "/worlds/\(String(repeating: "n", count: 201))/__admin/clock",
            ] {
                let refused = try await server.send("GET", target)
                #expect(refused.status == 404)
                #expect(refused.json?["hint"]?.stringValue?.contains("1 to 200 characters") == true)
            }
        }
    }

    /// Documented: product decisions, Worlds.
    @Test func aRequestToASinkCreatesNoWorld() async throws {
        try await withServer { server in
            let lost = try await server.send("POST", "/worlds/tset_1/__sink/a", body: "{}")
            #expect(lost.status == 404)
            #expect(lost.json?["error"] == "there is no world tset_1")
            #expect(try await server.send("GET", "/__admin/worlds").json?["worlds"]?.arrayValue?.count == 1)
        }
    }

    @Test(.without("plaintext-secret-only")) func noWorldHasTheSecretsOfAnother() async throws {
        try await withServer { server in
            var secrets: Set<String> = []
            for world in ["", "/worlds/a", "/worlds/b"] {
                let body = #"{"createdBy":"t","scopes":["read"]}"#
                let made = try await server.send("POST", "\(world)/api/v1/credentials", body: body)
                secrets.insert(try #require(made.json?["data"]?["apiSecret"]?.stringValue, "\(made.body)"))
            }
            #expect(secrets.count == 3)
        }
    }

    @Test func anIdleWorldKeepsItsStateWhileManyOthersAreUsed() async throws {
        try await withServer { server in
            try await createProject(server, "/worlds/first")
            _ = try await server.send("PUT", "/worlds/first/__admin/clock", body: #"{"mode":"frozen"}"#)
            let state = try await server.send("GET", "/worlds/first/__admin/state").body
            let connection = try await RawConnection.open(port: server.port)
            for number in 1...250 {
                try await connection.send(request("GET", "/worlds/\(number)/api/v1/projects", headers: apiHeaders))
                #expect(try await connection.response().status == 200)
            }
            await connection.close()
            #expect(try await server.send("GET", "/worlds/first/__admin/state").body == state)
            #expect(try await server.send("GET", "/worlds/first/__admin/requests").json?["total"] == 1)
            try await createProject(server, "/worlds/first", name: "two")
        }
    }

    /// A small seed is loaded on the connection's thread, and a large one on another thread.
    @Test(arguments: [1, 500] as [Int64]) func twoFirstCallsGetTheSameWorld(projects: Int64) async throws {
        let seed: JSON = [
            "accounts": [["id": 123, "name": "ours"]],
            "credentials": [
                [
                    "id": 1, "accountId": 123, "apiKey": "api-key", "apiSecret": "api-secret",
                    "scopes": ["read", "write"],
                ]
            ],
            "projects": .array((1...projects).map { ["id": .int($0), "accountId": 123, "name": .string("\($0)")] }),
        ]
        try await withServer {
            $0.world.seed = .document(seed, name: "seed")
        } body: { server in
            let seeded = try #require(try await projectCount(server, ""))
            try await withThrowingTaskGroup(of: Void.self) { group in
                for number in 1...8 {
                    group.addTask { try await createProject(server, "/worlds/race", name: "number \(number)") }
                }
                try await group.waitForAll()
            }
            #expect(try await projectCount(server, "/worlds/race") == seeded + 8)
            #expect(try await server.send("POST", "/worlds/race/__sink/a").status == 200)
            #expect(try await server.send("POST", "/worlds/race/__admin/reset").status == 204)
            #expect(try await projectCount(server, "/worlds/race") == projects)
        }
    }

    @Test func readingHealthOrTheOpenAPIDocumentCreatesNoWorld() async throws {
        try await withServer { server async throws in
            #expect(try await server.send("GET", "/worlds/x/__admin/health").status == 200)
            #expect(try await server.send("GET", "/worlds/x/openapi.json").status == 200)
            #expect(try await server.send("GET", "/__admin/worlds").json?["worlds"]?.arrayValue?.count == 1)
        }
    }
}
