/// The sweep of one test.
package struct SweptTest: Codable, Sendable {
    let name: String
    /// The causes, kinds or IDs of the findings that the user accepts.
    let accept: [String]
    let skipped: [String: Int]
    package var results: [VariantResult] = []
    /// Whether the test failed on a plain rerun, before any variant.
    var isFlaky: Bool?
    /// Why no variant could reach the application.
    var notSwept: String?
    var usesMock: Bool?
    /// How many times the sweep reran the test.
    package var reruns: Int?
    var coverage: HandlerCoverage?
    var cutKinds: [String] = []
    var failedSelfChecks: [FailedSelfCheck] = []

    package init(name: String, accept: [String], plan: Plan) {
        self.name = name
        self.accept = accept
        skipped = plan.skipped
        notSwept = plan.notSwept
        usesMock = plan.usesMock
        coverage = plan.coverage
        cutKinds = plan.cutKinds
        failedSelfChecks = plan.failedSelfChecks
    }

    var isUnsteady: Bool { isFlaky == true || results.contains { $0.outcome == .flaky } }

    var obstacle: String? {
        if isUnsteady { return "it is flaky, or keeps state between runs; set that state up in a fixture" }
        let nothingOccurred = results.allSatisfy { $0.outcome == .notReached }
        return notSwept ?? (nothingOccurred ? "no planned event occurred; make it do the same in each run" : nil)
    }

    /// How many variants were left out of the plan or could not be judged, by reason.
    var skipCounts: [String: Int] {
        skipped.merging(results.compactMap(\.skipReason).map { ($0, 1) }, uniquingKeysWith: &+)
    }

    func accepts(_ result: VariantResult) -> Bool {
        Causes(accept).contains(cause: result.cause, variant: result.reproduction ?? result.variant)
    }
}
