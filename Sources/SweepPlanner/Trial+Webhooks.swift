/// What a failed test means under an event of the webhooks.
extension Trial {
    private static let conflict = Verdict.risk(
        "the handler ran on a second thread and met a database error; the test may share one connection")

    func duplicateVerdict(_ run: TestRun, _ failure: TestFailure) -> Verdict {
        if run.hasThreadConflict == true { return Self.conflict }
        if failure.kind == .timeout { return .slow }
        let trace = run.trace
        // A handler may repeat a harmless request for the second copy.
        let countsRequests = trace.calls.last?.effect == .readsRequests && trace.hasSameWorld(as: passing)
        return countsRequests && trace.applicationCalls.count > passing.applicationCalls.count
            ? Verdict(.countsRequests) : .finding
    }

    func earlyVerdict(_ run: TestRun, _ failure: TestFailure) -> Verdict {
        if run.hasThreadConflict == true { return Self.conflict }
        if failure.kind == .timeout { return .slow }
        let trace = run.trace
        guard let delivery = trace.chosenDelivery else { return Verdict(.notReached) }
        // The handler has asked for a retry, which the test does not wait for.
        if !delivery.wasAccepted, delivery.retryMax > 0 { return Verdict(.tiedToTiming) }
        // The test failed where it usually has no webhook yet.
        let waited = trace.calls.drop { !$0.isFaulted }.contains { $0.effect == .runsJobs }
        let usuallyWaits = passing.calls.drop { $0.createsDueJob != true }.contains { $0.effect == .runsJobs }
        if delivery.wasAccepted, usuallyWaits, !waited, failure.kind != .application { return Verdict(.tiedToTiming) }
        let response = delivery.wasAccepted ? "accepted the webhook" : "rejected the webhook, and retryMax is 0"
        return Verdict(.finding, "the handler \(response)")
    }

    func failedDeliveryVerdict(_ trace: Trace) throws(MissingRun) -> Verdict {
        guard let delivery = trace.chosenDelivery else { return Verdict(.notReached) }
        if delivery.retryMax == 0 { return .risk("the job's retryMax is 0, so the run is lost") }
        guard delivery.wasRetriedAtOnce else { return Verdict(.tiedToTiming) }
        // A retry is late, and shows in the logs. A test may insist on neither without the application being wrong.
        if let last = trace.calls.last, !last.isFromApplication, last.effect != .runsJobs {
            return Verdict(.tiedToTiming)
        }
        return try run(.work(fault: "late-run", number: 1)).hasFailed ? Verdict(.tiedToTiming) : .finding
    }
}
