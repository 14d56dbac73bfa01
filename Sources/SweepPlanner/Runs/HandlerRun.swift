/// One run of a job whose webhooks went to a target of `deliver_to`, with all of its attempts.
package struct HandlerRun: Codable, Sendable {
    /// A call that the test has declared with `must_succeed`, made before the handler's response.
    package struct DependencyCall: Codable, Sendable {
        package let name: String
        /// The lines of the application that led to it.
        package let caller: String
        let isFaulted: Bool

        package init(name: String, caller: String, isFaulted: Bool) {
            self.name = name
            self.caller = caller
            self.isFaulted = isFaulted
        }
    }

    /// Whether the run was due in the half hour before midnight in its job's time zone.
    let isBeforeMidnight: Bool
    package var attempts = 0
    package var wasAccepted = false
    /// Whether the last attempt that its job allows has failed.
    package var isExhausted = false
    package var metInjectedFailure = false
    /// How its last attempt ended, such as `answered 500`.
    package var outcome = ""
    package var status: Int?
    /// What the handler raised, for each attempt in which it did.
    package var errors: [TestFailure] = []
    package var dependencyCalls: [DependencyCall] = []

    package init(isBeforeMidnight: Bool) { self.isBeforeMidnight = isBeforeMidnight }

    var ending: Facts.LostRun {
        if errors.isEmpty { return .errorStatus }
        if errors.count(where: { $0.isCrash == true }) == attempts { return .programmingError }
        return .otherError(errors.last?.diagnosis?.rule)
    }

    /// Whether the handler seems to have failed because it did not find the webhook's record.
    var missedItsRecord: Bool {
        status == 404 || status == 410 || errors.contains { $0.diagnosis?.isFailedLookup ?? $0.isCrash ?? false }
    }

    package var failure: TestFailure { errors.last ?? TestFailure(kind: .application, message: outcome) }

    func calls(of dependency: String) -> Int { dependencyCalls.count { $0.name == dependency } }
}

extension Trace {
    /// The runs that failed every attempt, although no failure was injected into any of them. Runs that ended with
    /// programming errors come first.
    package var lostRuns: [HandlerRun] {
        let lost = handlerRuns.filter { $0.isExhausted && !$0.metInjectedFailure }
        return lost.filter { $0.ending == .programmingError } + lost.filter { $0.ending != .programmingError }
    }

    var hasRaisingHandler: Bool { handlerRuns.contains { !$0.errors.isEmpty } }

    /// The declared call that the variant made fail, and the index of its run.
    var failedDependency: (run: Int, call: HandlerRun.DependencyCall)? {
        for (index, run) in handlerRuns.enumerated() {
            if let call = run.dependencyCalls.first(where: \.isFaulted) { return (index, call) }
        }
        return nil
    }

    /// For each declared dependency, the lines from which handlers called it.
    var dependencyLines: [String: Set<String>] {
        Dictionary(grouping: handlerRuns.flatMap(\.dependencyCalls), by: \.name).mapValues { Set($0.map(\.caller)) }
    }
}
