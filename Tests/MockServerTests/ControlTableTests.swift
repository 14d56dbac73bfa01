import MockCore
import OpenAPIContract
import TestTraits
import Testing
import WireJSON

@testable import MockServer

@Suite(.alone) struct ControlTableTests {
    @Test func theTableAgreesWithTheDocument() throws {
        #expect(ControlTable.mismatches(with: try ControlDocument.builtIn) == [])
    }

    @Test func aHandleReachesTheOperationsOfTheServer() async throws {
        try await withServer { server in
            let world = try server.world("a")
            #expect(try await world.call("GET", "health")["status"] == "ok")
            #expect(try await world.call("GET", "openapi.json")["paths"]?["/health"] != nil)
            #expect(try await world.call("GET", "worlds")["worlds"]?[1]?["name"] == "a")
            try await world.call("PUT", "report")
            #expect(try await world.call("GET", "report").objectValue != nil)
            #expect(try await world.call("PUT", "test", ["report": true])["login"] != nil)
            #expect(try await world.call("GET", "test").objectValue != nil)
            try await world.call("DELETE", "test?keep=true")
            try await world.call("DELETE", "worlds/a")
            #expect(try await world.call("GET", "worlds")["worlds"]?.arrayValue?.count == 1)
        }
    }

    @Test func aHandleSaysHowToReadTheEventStream() async throws {
        try await withServer { server in
            let world = try server.world()
            let error = await #expect(throws: ControlError.self) { try await world.call("GET", "events") }
            #expect(error?.hint == "read it over HTTP, at \(server.baseURL)/__admin/events")
        }
    }
}
