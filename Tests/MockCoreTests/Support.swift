import CivilTime
import Foundation
import MockCore
import OpenAPIContract
import TestTraits
import Testing
import WireJSON

/// A world with a frozen clock and helpers for requests. Responses are validated against the OpenAPI document.
final class TestWorld {
    enum Step {
        case api(HTTPRequest)
        case control(HTTPRequest)
        case advance(by: String)
    }

    let world: World
    /// What the test has done so far, so that it can be repeated in another world.
    private(set) var steps: [Step] = []
    var wall = Instant(rfc3339: "2026-01-01T00:00:00Z") ?? .epoch

    init(_ change: (inout WorldOptions) -> Void = { _ in }, database: String? = nil) throws {
        var options = WorldOptions()
        if MockChoice.current.isDocumented { (options.profile, options.apiLevel) = (.documented, .v1_0) }
        for name in MockChoice.current.absentQuirks { options.quirks[name] = false }
        options.clock = .frozen(wall)
        options.strictContract = true
        options.backupDirectory =
            FileManager.default.temporaryDirectory
            .appendingPathComponent("scheduler0-mock-tests/\(UUID().uuidString)").path
        change(&options)
        world = try World(options: options, databasePath: database, document: try APIDocument.builtIn.get(), wall: wall)
    }

    static let key = [("X-API-Key", "api-key"), ("X-Secret-Key", "api-secret"), ("X-Account-ID", "123")]
    static let theOperator = [("Authorization", "Basic dXNlcm5hbWU6cGFzc3dvcmQ="), ("X-Peer", "cmd")]

    /// Sends an API request, by default with the quickstart key. A contract violation fails the test.
    @discardableResult
    func call(
        _ method: String, _ target: String, _ body: JSON? = nil, as headers: [(String, String)] = TestWorld.key,
        raw: String? = nil
    ) -> HTTPResponse {
        let parts = target.split(separator: "?", maxSplits: 1).map(String.init)
        let query = parts.dropFirst().joined().split(separator: "&").map { pair -> (name: String, value: String) in
            let sides = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            return (sides[0], sides.count > 1 ? sides[1] : "")
        }
        let bytes = raw.map { Array($0.utf8) } ?? body?.serialized() ?? []
        let call = HTTPRequest(
            method: method, path: "/api/v1\(parts[0])", query: query,
            headers: headers.map { (name: $0.0, value: $0.1) }, body: bytes)
        steps.append(.api(call))
        guard let answer = world.handle(call, wall: wall).now else {
            Issue.record("\(method) \(target) has no reply yet")
            return .pageNotFound
        }
        let response = ContractCheck(world.document.contract, isStrict: false)(answer, to: call)
        for violation in response.violations { Issue.record("\(method) \(target) \(response.status): \(violation)") }
        for failure in world.failures { Issue.record("\(method) \(target): \(failure)") }
        world.failures = []
        return response
    }

    /// Sends a control request. A contract violation fails the test.
    func control(
        _ method: String, _ path: String, _ body: JSON? = nil, query: [(name: String, value: String)] = []
    ) -> HTTPResponse {
        let call = HTTPRequest(method: method, path: "/\(path)", query: query, body: body?.serialized() ?? [])
        steps.append(.control(call))
        do throws(ControlError) {
            let document = try ControlDocument.builtIn
            let read = try document.read(call)
            guard let answer = world.control(read, wall: wall).now else {
                Issue.record("\(method) \(path) has no reply yet")
                return .pageNotFound
            }
            let response = ContractCheck(document.contract, isStrict: false)(answer, to: call, for: read.operation)
            for violation in response.violations { Issue.record("\(method) \(path) \(response.status): \(violation)") }
            guard case .pieces = response.body else { return response }
            var whole = response
            whole.body = .json((try? JSON.parse(response.bodyBytes())) ?? .null)
            return whole
        } catch {
            return error.response
        }
    }

    /// Advances the frozen clock. `outcome` returns whether a delivery succeeds.
    @discardableResult
    func advance(by: String, outcome: (Delivery) -> Bool = { _ in true }) throws -> JSON {
        steps.append(.advance(by: by))
        try world.beginAdvance(JSON.object(["by": .string(by)]).serialized(), wall: wall)
        while true {
            let step = world.stepAdvance()
            for delivery in world.takeDeliveries() {
                world.settle(delivery.id, succeeded: outcome(delivery), wall: wall)
            }
            if case .finished(let response) = step { return response.json }
        }
    }
}

extension World {
    /// Starts an advance, and throws its error response if it is rejected.
    func beginAdvance(_ body: [UInt8], wall: Instant) throws(ControlError) {
        let call = HTTPRequest(method: "POST", path: "/clock/advance", body: body)
        let answer = control(try ControlDocument.builtIn.read(call), wall: wall)
        guard case .response(let refusal) = answer else { return }
        throw ControlError(
            status: refusal.status, error: refusal.json["error"]?.stringValue ?? "",
            hint: refusal.json["hint"]?.stringValue ?? "")
    }
}

extension HandlerResult {
    /// The response that is available without waiting, if there is one.
    var now: HTTPResponse? {
        switch self {
        case .response(let response): response
        case .wait(let wait): wait.meanwhile
        case .webhook, .advance: nil
        }
    }
}

extension HTTPResponse {
    var json: JSON { if case .json(let json) = body { json } else { .null } }
    var data: JSON { json["data"] ?? .null }
    var text: String { String(decoding: bodyBytes(), as: UTF8.self) }
}
