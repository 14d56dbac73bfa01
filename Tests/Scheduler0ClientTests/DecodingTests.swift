import Foundation
import MockCore
import MockServer
import OpenAPIContract
import Scheduler0Client
import TestTraits
import Testing
import WireJSON

/// The client passes the check that the mock offers to every SDK.
@Suite(.alone) struct DecodingTests {
    @Test(arguments: ["documented", "server"], ["1.0", "1.2"])
    func noOperationLosesAField(profile: String, level: String) async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("decoding-\(UUID())")
        defer { try? FileManager.default.removeItem(at: folder) }
        var options = ServerOptions()
        options.world.backupDirectory = folder.path
        let seed: JSON = [
            "extends": "full", "clock": ["mode": "frozen", "now": "2026-01-01T00:00:00Z"],
            "settings": ["profile": .string(profile), "apiLevel": .string(level)],
        ]
        let operations = try APIDocument.builtIn.get().contract.operations
        let server = try await MockServer.start(options)
        do {
            let world = try server.world("full")
            let client = try world.operatorClient()
            try await world.load(seed)
            _ = try await world.call("PUT", "snapshots/full")
            var checked: Set<String?> = []
            for (index, call) in EveryOperation.calls.enumerated() {
                _ = try await world.call("POST", "snapshots/full/restore")
                do {
                    guard let result = try await call(client) as? any Encodable else { continue }
                    let value = try JSON.parse(Array(JSONEncoder().encode(result)))
                    let comparison = try await world.call("POST", "decoded", ["value": value])
                    #expect(comparison["failure"] == "")
                    checked.insert(comparison["operation"]?.stringValue)
                } catch {
                    Issue.record(error, "call \(index)")
                }
            }
            let withValue = operations.filter { !$0.responses.contains { $0.status == .exact(204) } }
            #expect(withValue.map(\.id).filter { !checked.contains($0) } == [])
        } catch {
            Issue.record(error)
        }
        try await server.stop()
    }
}
