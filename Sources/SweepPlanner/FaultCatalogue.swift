/// What the planner has to know about the server's faults and operations.
package struct FaultCatalogue: Sendable {
    package struct Fault: Sendable {
        let name: String
        let summary: String
        /// The operations that it can affect; nil for a fault of runs or webhooks.
        let operations: Set<String>?

        package init(name: String, summary: String, operations: Set<String>?) {
            self.name = name
            self.summary = summary
            self.operations = operations
        }
    }

    let faults: [Fault]

    package init(_ faults: [Fault]) { self.faults = faults }

    func fault(of variant: Variant) -> Fault? { faults.first { $0.name == variant.fault } }

    func allows(_ variant: Variant) -> Bool {
        switch variant {
        case .request(_, let operation, _): fault(of: variant)?.operations?.contains(operation) == true
        case .work: fault(of: variant).map { $0.operations == nil } == true
        case .webhookTwice, .start: true
        }
    }

    /// Rejects a name for accepted findings that no finding can have.
    package func validate(accepted names: [String]) throws(SweepError) {
        let defaults = [
            Variant.responseLost, Variant.transient503, Variant.taskRepeated, Variant.webhookTwice.id,
            CalendarEvent.europeSpring.cause, CalendarEvent.monthEnd.cause, CalendarEvent.leapDay.cause,
        ]
        let known = defaults + faults.map(\.name)
        for name in names where !known.contains(name) && (try? Variant(id: name, self)) == nil {
            throw SweepError(
                "cannot accept \"\(name)\": use the cause that a finding shows, such as response-lost:createJobs, "
                    + "or one of \(defaults.joined(separator: ", "))")
        }
    }
}
