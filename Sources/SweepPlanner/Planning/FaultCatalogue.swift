/// What the planner has to know about the server's faults and operations.
package struct FaultCatalogue: Sendable {
    package struct Fault: Sendable {
        let name: String
        /// The operations that it can affect; nil for a fault of runs or webhooks.
        let operations: Set<String>?

        package init(name: String, operations: Set<String>?) {
            self.name = name
            self.operations = operations
        }
    }

    package struct QuirkEntry: Sendable {
        let name: String
        /// What the documentation says, and what the real server does instead.
        let summary: String
        let remedy: String
        /// Whether the mock warns when this quirk is off and would have changed an outcome.
        let isReported: Bool

        package init(name: String, summary: String, remedy: String, isReported: Bool) {
            self.name = name
            self.summary = summary
            self.remedy = remedy
            self.isReported = isReported
        }
    }

    let faults: [Fault]
    let quirks: [QuirkEntry]

    package init(_ faults: [Fault], quirks: [QuirkEntry]) {
        self.faults = faults
        self.quirks = quirks
    }

    func quirk(_ name: String) -> QuirkEntry? { quirks.first { $0.name == name } }

    func fault(of variant: Variant) -> Fault? { faults.first { $0.name == variant.fault } }

    func allows(_ variant: Variant) -> Bool {
        switch variant {
        case .request(_, let operation, _): fault(of: variant)?.operations?.contains(operation) == true
        case .work(let fault, _) where Variant.TestEvent(rawValue: fault) != nil: false
        case .work: fault(of: variant).map { $0.operations == nil } == true
        case .realServer(let names, _): (names ?? []).allSatisfy { quirk($0) != nil }
        case .test, .start, .dependency, .checkingRepeat: true
        case .checkingHandler(let base): allows(base)
        }
    }

    /// Rejects a name that no finding can have.
    package func validate(accepted: [String], skipped: [String] = []) throws(SweepError) {
        try validate(accepted, verb: "accept")
        try validate(skipped, verb: "skip")
    }

    private func validate(_ names: [String], verb: String) throws(SweepError) {
        let defaults =
            [
                Variant.responseLost, Variant.transient503, Variant.outage, Variant.retryAfter, Variant.taskFails,
                Variant.taskFailsLate, Variant.taskUnfinished, Variant.taskRepeated, Variant.webhookEarly,
                Variant.realServerName, CalendarEvent.europeSpring.cause, CalendarEvent.monthEnd.cause,
                CalendarEvent.leapDay.cause, Variant.jobGone, Variant.dependencyFails, Variant.handlerCrashes,
            ] + Variant.TestEvent.allCases.map(\.rawValue)
        let known = defaults + faults.map(\.name)
        for name in names where !known.contains(name) && (try? Variant(id: name, self)) == nil {
            throw SweepError(
                "cannot \(verb) \"\(name)\": use the cause that a finding shows, such as response-lost:createJobs, "
                    + "or one of \(defaults.joined(separator: ", "))")
        }
    }
}
