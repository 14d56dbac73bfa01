import MockCore
package import SweepPlanner
import Synchronization

/// One run of a command under a sweep. Every use of a world, from its first call to its reset or end, is one test.
package final class SweepSession: Sendable {
    private let variant: Variant?
    private let selector: WorldSelector?
    private let uses = Mutex<[(world: String, trace: Trace)]>([])

    /// - Parameter selector: The test to apply the variant to; nil for all.
    package init(_ variant: Variant?, in selector: WorldSelector?) {
        self.variant = variant
        self.selector = selector
    }

    /// In the order of their first calls. Complete once the server has stopped.
    package var tests: [(world: String, trace: Trace)] { uses.withLock { $0 } }

    func begin(in world: String) -> (index: Int, variant: Variant?) {
        uses.withLock { uses in
            uses.append((world, Trace()))
            let index = uses.count - 1
            return (index, selector == nil || selector?.index(in: uses.map(\.world)) == index ? variant : nil)
        }
    }

    func end(_ index: Int, _ trace: Trace) { uses.withLock { $0[index].trace = trace } }
}

extension FaultCatalogue {
    package static let builtIn = FaultCatalogue(
        FaultEntry.all.map { Fault(name: $0.name, summary: $0.sees, operations: $0.operations) })
}
