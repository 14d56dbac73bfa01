import CScheduler0SQLite
import CivilTime
import Foundation
import Synchronization
import Testing
import WireJSON

@testable import MockCore
@testable import MockEngine

/// Repeats one scenario, each time failing a different commit or interrupting a different statement. The final state
/// and the webhooks must equal those of a run without a failure.
@Suite struct StoreFaultTests {
    /// Counts SQLite's callbacks down to the one that fails.
    private final class FailureCountdown: Sendable {
        let left: Atomic<Int>
        let hasBlown = Atomic<Bool>(false)

        init(_ left: Int) { self.left = Atomic(left) }

        func burn() -> Bool {
            guard left.subtract(1, ordering: .relaxed).newValue == 0 else { return false }
            hasBlown.store(true, ordering: .relaxed)
            return true
        }
    }

    private enum FailureKind { case commit, interrupt }

    private struct Outcome {
        let state: String
        let sent: [String]
        let hasFailed: Bool
    }

    private static let burnt: @convention(c) (UnsafeMutableRawPointer?) -> CInt = { fuse in
        guard let fuse else { return 0 }
        return Unmanaged<FailureCountdown>.fromOpaque(fuse).takeUnretainedValue().burn() ? 1 : 0
    }

    /// Runs six hours of jobs with webhooks, retries and a deletion. A failed request is retried, as a client would.
    private func live(_ way: FailureKind, failingAt n: Int) throws -> Outcome {
        let test = try TestWorld(database: StateTests.database(true))
        let fuse = FailureCountdown(n)
        let pointer = Unmanaged.passUnretained(fuse).toOpaque()
        try test.world.engine.store.access { db in
            switch way {
            case .commit: _ = sqlite3_commit_hook(db.connection, Self.burnt, pointer)
            case .interrupt: sqlite3_progress_handler(db.connection, 400, Self.burnt, pointer)
            }
        }
        var sent: [String] = []
        func call(_ method: String, _ path: String, _ body: JSON) throws -> HTTPResponse {
            for _ in 0..<3 {
                let call = HTTPRequest(
                    method: method, path: "/api/v1\(path)", headers: TestWorld.key.map { (name: $0.0, value: $0.1) },
                    body: body.serialized())
                guard let response = test.world.handle(call, wall: test.wall).now else {
                    continue
                }
                if response.status != 500 { return response }
            }
            throw WorldError.database(path: path, reason: "three failures in a row")
        }
        func advance(to instant: String) throws {
            try test.world.beginAdvance(JSON.object(["to": .string(instant)]).serialized(), wall: test.wall)
            while true {
                let step = test.world.stepAdvance(atMost: 7)
                for delivery in test.world.takeDeliveries() {
                    let body = try JSON.parse(delivery.body)
                    sent.append("\(body["job"]?["id"]?.intValue ?? 0) at \(test.world.engine.clock.latest)")
                    test.world.settle(delivery.id, succeeded: delivery.id % 3 != 0, wall: test.wall)
                }
                if case .finished(let response) = step {
                    #expect(response.status == 200)
                    return
                }
            }
        }
        let hook =
            try call(
                "POST", "/executors",
                [
                    "name": "h", "type": "webhook_url", "webhookUrl": "http://127.0.0.1:1/", "webhookMethod": "POST",
                    "createdBy": "t",
                ]
            ).data["id"] ?? 0
        let jobs: JSON = [
            ["projectId": 123, "timezone": "UTC", "spec": "0 * * * *", "executorId": hook, "retryMax": 2],
            ["projectId": 123, "timezone": "UTC", "spec": "*/30 * * * *"],
            ["projectId": 123, "timezone": "UTC", "startDate": "2026-01-01T02:00:00Z", "executorId": hook],
        ]
        #expect(try call("POST", "/jobs", jobs).status == 202)
        try advance(to: "2026-01-01T03:10:00Z")
        #expect(try call("DELETE", "/jobs/2", ["deletedBy": "t"]).status == 204)
        try advance(to: "2026-01-01T06:00:00Z")
        let failed = fuse.hasBlown.load(ordering: .relaxed)
        try test.world.engine.store.access { db in
            _ = sqlite3_commit_hook(db.connection, nil, nil)
            sqlite3_progress_handler(db.connection, 0, nil, nil)
        }
        // The log gets at most one line for the failure and one for the recovery.
        #expect(test.world.failures.count <= 2, "\(test.world.failures)")
        return Outcome(state: test.control("GET", "state").text, sent: sent, hasFailed: failed)
    }

    @Test func aFailedCommitLosesNoDataAndRepeatsNoWebhook() throws { try compare(.commit, step: 1) }

    @Test func anInterruptedStatementLosesNoDataAndRepeatsNoWebhook() throws { try compare(.interrupt, step: 7) }

    private func compare(_ way: FailureKind, step: Int) throws {
        let reference = try live(way, failingAt: .max)
        #expect(!reference.hasFailed && reference.sent.count > 8)
        var n = 1
        while n < 400 {
            let outcome = try live(way, failingAt: n)
            if !outcome.hasFailed { break }
            #expect(outcome.sent == reference.sent, "failure \(n)")
            #expect(outcome.state == reference.state, "failure \(n)")
            n += step
        }
        #expect(n > 10)
    }

    @Test func onlyTheOwnerMayReadADataFile() throws {
        let path = try #require(StateTests.database(true))
        _ = try TestWorld(database: path)
        let mode = try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
        #expect(mode == 0o600)
    }
}
