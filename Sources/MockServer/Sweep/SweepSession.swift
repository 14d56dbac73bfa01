import MockCore
package import SweepPlanner
import Synchronization

/// One run of a command under a sweep.
package final class SweepSession: Sendable {
    /// Where the passing run sent webhooks; nil allows every host.
    let hosts: Hosts?
    private let variant: Variant?
    private let selector: TestSelector?
    private let all = Mutex<[WorldUse]>([])

    /// - Parameter selector: The test to apply the variant to; nil for all.
    package init(_ variant: Variant?, in selector: TestSelector?, hosts: Hosts?) {
        self.hosts = hosts
        self.variant = variant
        self.selector = selector
    }

    /// The uses of worlds in the order in which they began. The list is complete once the server has stopped.
    package var uses: [WorldUse] { all.withLock { $0 } }

    func begin(_ use: WorldUse) -> (index: Int, variant: Variant?) {
        all.withLock { uses in
            uses.append(use)
            let index = uses.count - 1
            return (index, selector?.indices(in: uses).contains(index) ?? true ? variant : nil)
        }
    }

    func end(_ index: Int, _ trace: Trace, hasFailed: Bool?) {
        all.withLock { ($0[index].trace, $0[index].hasFailed) = (trace, hasFailed) }
    }
}

extension FaultCatalogue {
    package static let builtIn = FaultCatalogue(
        FaultEntry.all.map { Fault(name: $0.name, operations: $0.operations) },
        quirks: Quirk.allCases.map {
            QuirkEntry(
                name: $0.name, summary: "Documented: \($0.facts.documents) Real server: \($0.facts.server)",
                remedy: $0.facts.instead, isReported: $0.facts.isReported)
        })
}
