import CivilTime

/// The server uses these members to manage an advance with `waitForWorkers`.
extension World {
    /// The number of runs that hold the clock until their workers report.
    package var awaitedRunCount: Int { engine.awaitedRuns.count }

    /// Messages about workers that may explain why a test has failed.
    package var workerNotices: [String] {
        let awaited = Set(engine.awaitedRuns.map(\.executor)).sorted()
        return (engine.readForHint("the notices about workers", scheduler0.workerNotices.sentences) ?? [])
            + awaited.map { "the advance is waiting for a report of local executor \($0)" }
    }

    /// Call this when no report has come within the webhook timeout.
    package func timeOutWorkers() {
        do { try engine.releaseAwaitedRuns(checkingAll: true) } catch { engine.failures.append("\(error)") }
        for run in engine.awaitedRuns {
            let notice = scheduler0.workerNotices.noteTimeout(
                of: run, at: engine.clock.latest, under: engine.faults.active)
            if let notice { shared.hints.append(notice) }
        }
        stopWaitingForWorkers()
    }

    /// Stops waiting for reports. Whether an executor holds a lease then decides the outcome of its awaited runs, and
    /// of its later runs in this advance.
    func stopWaitingForWorkers() {
        let executors = engine.awaitedRuns.map(\.executor)
        scheduler0.workerNotices.abandoned.formUnion(executors)
        engine.advance?.timedOutExecutors.formUnion(executors)
        engine.catchUp()
    }
}
