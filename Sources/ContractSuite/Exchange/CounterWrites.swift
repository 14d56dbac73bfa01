import ContractReport
import HTTPSyntax

/// When the run last sent a request that changes a counter of each kind.
struct CounterWrites: Sendable {
    enum Kind: Sendable { case executions, prompts }

    /// By the last segment of the path. `add` is that of an account's tokens.
    private static let kinds: [Substring: Kind] = [
        "executions": .executions, "execution-count": .executions, "prompt": .prompts, "schedule": .prompts,
        "add": .prompts,
    ]

    private var times: [Kind: ContinuousClock.Instant] = [:]

    mutating func note(_ exchange: RecordedExchange) {
        guard ["POST", "PUT"].contains(exchange.method), exchange.status ?? 0 < 300,
            let kind = URLParts(exchange.url).path.split(separator: "/").last.flatMap({ Self.kinds[$0] })
        else { return }
        times[kind] = .now
    }

    func hasWrite(of kind: Kind, within duration: Duration) -> Bool {
        times[kind].map { .now - $0 < duration } ?? false
    }
}
