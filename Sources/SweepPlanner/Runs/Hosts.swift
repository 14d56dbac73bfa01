/// The hosts of a run's executors, as `host:port`. Sinks and forwarded webhooks have none.
package struct Hosts: Codable, Sendable {
    /// The hosts that got a webhook.
    private var called: [String]
    /// The hosts of the executors that had a job.
    private var known: [String]

    package init(called: [String] = [], known: [String] = []) {
        self.called = called
        self.known = known
    }

    /// Whether a rerun may send a webhook to this address. A new port on a host that the passing run called is allowed,
    /// because a server that the test starts may get a different port in each run.
    package func allows(_ address: String) -> Bool {
        if called.contains(address) { return true }
        return !known.contains(address) && called.map(Self.withoutPort).contains(Self.withoutPort(address))
    }

    package mutating func add(_ other: Hosts) {
        called += other.called
        known += other.known
    }

    private static func withoutPort(_ address: String) -> Substring {
        guard let colon = address.lastIndex(of: ":"), !address.hasSuffix("]") else { return address[...] }
        return address[..<colon]
    }
}
