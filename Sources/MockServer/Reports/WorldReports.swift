import ContractReport
import MockCore
import Synchronization

/// Sends what happens in one world to the reports that want it.
final class WorldReports: WorldObserver {
    /// The report of this world's test.
    let own = LiveReport()
    private let server: LiveReport
    private let test: Mutex<(name: String?, isCounted: Bool)>

    init(of world: WorldName, server: LiveReport) {
        self.server = server
        test = Mutex((world == .default ? nil : "world \(world)", true))
    }

    /// - Parameter isCounted: Whether the server's report includes this world.
    func beginTest(named name: String?, isCounted: Bool) { test.withLock { $0 = (name ?? $0.name, isCounted) } }

    func add(_ row: RequestRow) {
        guard server.isStarted || own.isStarted else { return }
        let (source, isCounted) = test.withLock { $0 }
        let checked = row.checked
        var exchange = row.recorded
        if row.status == 0 { exchange.status = nil }
        own.add(checked, of: exchange, source: source)
        if isCounted { server.add(checked, of: exchange, source: source) }
    }

    func didMeet(_ differences: [Differences.Entry]) {
        let (source, isCounted) = test.withLock { $0 }
        own.add(differences, source: source)
        if isCounted { server.add(differences, source: source) }
    }
}
