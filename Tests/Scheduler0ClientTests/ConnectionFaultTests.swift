import Foundation
import MockServer
import Scheduler0API
import Scheduler0Client
import SocketTesting
import TestTraits
import Testing
import WireJSON

@Suite(.alone) struct ConnectionFaultTests {
    private static let losingResponse = ["reset", "cut", "garbage", "stall"]
    private static let faults = losingResponse + ["drip", "closed-keep-alive"]

    @Test func theTableHasEveryConnectionFault() async throws {
        try await withFrozenWorld { world, _ in
            let catalogue = try #require(await world.call("GET", "faults/catalog")["faults"]?.arrayValue)
            let kind = try #require(catalogue.first { $0["name"] == "reset" }?["kind"])
            let names = catalogue.filter { $0["kind"] == kind }.compactMap { $0["name"]?.stringValue }
            #expect(names.sorted() == Self.faults.sorted())
        }
    }

    @Test(arguments: faults, [false, true])
    func noOperationRepeatsAWriteOrInventsASuccess(fault: String, hasIdleConnection: Bool) async throws {
        let backups = FileManager.default.temporaryDirectory.appendingPathComponent("backups-\(UUID())")
        defer { try? FileManager.default.removeItem(at: backups) }
        var options = ServerOptions()
        options.world.backupDirectory = backups.path
        let server = try await MockServer.start(options)
        try await withThrowingTaskGroup { group in
            for (index, call) in EveryOperation.calls.enumerated() {
                let world = try server.world("call-\(index)")
                group.addTask { try await check(call, in: world, under: fault, hasIdleConnection) }
                // Only calls that wait for their timeout overlap, so that an idle connection is used before it expires.
                if fault != "stall" { try await group.waitForAll() }
            }
            try await group.waitForAll()
        }
        try await server.stop()
    }

    private func check(
        _ call: (Scheduler0) async throws -> Any, in world: WorldHandle, under fault: String, _ hasIdleConnection: Bool
    ) async throws {
        var client = try world.operatorClient()
        // This fault acts on the request after the one that it matches.
        if fault == "closed-keep-alive" { try await world.call("PUT", "faults/\(fault)", [:]) }
        if hasIdleConnection { _ = try await client.listFeatures() }
        try await world.call("DELETE", "requests")
        try await world.call("PUT", "faults/\(fault)", fault == "drip" ? ["bytes": 200, "delay": "PT0.001S"] : [:])
        if fault == "stall" { client.timeout = .seconds(1) }

        var failure: Scheduler0Error?
        do { _ = try await call(client) } catch let error as Scheduler0Error { failure = error }

        let log = try #require(await world.call("GET", "requests")["requests"]?.arrayValue)
        #expect(log.count { $0["method"] != "GET" } <= 1, "\(log)")
        let status = log.last?["status"]?.intValue.map(Int.init)
        // A 204 has no body to cut.
        if Self.losingResponse.contains(fault), status != 204 {
            #expect(failure != nil && failure?.status == nil, "\(log)")
        } else if try #require(status, "\(failure as Any)") < 300 {
            #expect(failure == nil, "\(log)")
        } else {
            #expect(failure?.status == status, "\(log)")
        }
    }

    @Test func aLostResponseDoesNotAddTokensTwice() async throws {
        try await withFrozenWorld { world, client in
            let before = try await client.getAccountTokens(123).tokens
            try await world.call("PUT", "faults/reset", ["times": 1])
            await #expect(throws: Scheduler0Error.self) { try await client.addAccountTokens(123, amount: 50) }
            #expect(try await client.getAccountTokens(123).tokens == before + 50)
        }
    }

    /// The server promises to keep the connection, and closes it at once.
    @Test func writesSucceedAgainstTheShortestKeepAlive() async throws {
        let body = #"{"data":{"id":1,"message":"done","status":"done"}}"#
        let response = "HTTP/1.1 200 OK\r\nConnection: keep-alive\r\nContent-Length: \(body.count)\r\n\r\n\(body)"
        try await ScriptedServer.start([[.send(response), .close]]).use { url, _ in
            let client = try Scheduler0(baseURL: url, transport: HTTPTransport())
            await #expect(throws: Never.self) {
                for _ in 1...100 {
                    _ = try await client.getJob(1)
                    _ = try await client.addAllFeaturesToAccount(1)
                    _ = try await client.addSelf()
                }
            }
        }
    }
}
