import ContractReport
import HTTPSyntax
import Scheduler0Client
import Synchronization
import WireJSON

/// Recognises a server that protects its own network by refusing the executors' URLs on loopback, as the suite's are.
struct LoopbackRefusal {
    private let test: TestContext

    /// The executor with this URL gets no job and no test invocation, so nothing is sent there.
    private static let publicURL = "https://example.com/\(TestContext.webhookMark)"

    init(_ test: TestContext) { self.test = test }

    /// Whether the exchange is a refused write that names such a URL.
    static func mayExplain(_ exchange: RecordedExchange) -> Bool {
        guard [400, 403, 422].contains(exchange.status), let body = try? JSON.parse(exchange.requestBody.bytes) else {
            return false
        }
        return ["webhookUrl", "cloudResourceUrl"].contains {
            let host = body[$0]?.stringValue.flatMap { URLParts($0).host } ?? ""
            return host.hasPrefix("127.") || ["localhost", "[::1]"].contains(host)
        }
    }

    /// Skips the current check if it has met such a refusal. Only a failure is a reason to find out whether it was one.
    func skipIfMet(hasFailed: Bool) async {
        let recorder = test.recorder
        let (isMet, known) = recorder.state.withLock { ($0.seen.hasRefusedLoopbackWrite, $0.refusesLoopback) }
        guard isMet, known != nil || hasFailed else { return }
        let refuses = if let known { known } else { await probe() }
        recorder.state.withLock { state in
            state.refusesLoopback = refuses
            guard refuses else { return }
            state.seen.findings.removeAll { $0.exchange.map(Self.mayExplain) == true }
            state.seen.skipReason = SkipReason.refusesLoopback
        }
    }

    /// Creates two executors that differ only in their URLs. A server that refuses both has another fault.
    private func probe() async -> Bool {
        func status(with url: String) async -> Int? {
            let body: JSON = [
                "name": .string(test.unique()), "type": "webhook_url", "webhookUrl": .string(url),
                "webhookMethod": "POST", "createdBy": .string(test.author),
            ]
            let request = test.rawRequest("POST", "/executors", body.serialized(), nil)
            return try? await test.recorder.send(request, test.options.timeout, isRecorded: false).response.status
        }
        guard [400, 403, 422].contains(await status(with: TestContext.deadWebhook)) else { return false }
        return await status(with: Self.publicURL) == 201
    }
}
