import CivilTime

/// The state that all mocked APIs of one world share. The world owns it.
final class SharedState {
    let differences: Differences
    var quirks: Set<Quirk> { differences.quirks }
    let identifiers: Identifiers
    /// Hints for the server's log, which prints each of them once.
    var hints: [String] = []
    /// Whether a job has got a date that is past only for the world, since the last advance began.
    var hasDateOfRealClock = false
    var seededJobWarnings: [String] = []
    var failedRuns = FailedRuns()
    var replacedFailures: [ReplacedFailure] = []
    /// The IDs of jobs that were removed although their last run did not start.
    var droppedJobs: [String] = []
    var forwarding: Forwarding?
    var muted = MutedJobs()

    init(_ options: WorldOptions) {
        differences = Differences(options)
        identifiers = Identifiers(seed: options.randomSeed)
    }
}

extension Engine {
    /// Logs an internal error and returns `response`. If another process has locked the database, the request is
    /// instead retried for a while, and gets `response` only on timeout.
    func result(ofFailure error: any Error, _ response: HTTPResponse) -> HandlerResult {
        if (error as? DatabaseError)?.isBusy == true {
            return .wait(Wait(bound: .seconds(10), retry: Span(milliseconds: 50), meanwhile: response))
        }
        failures.append("\(error)")
        return .response(response)
    }
}
