/// The quirks that every run consults, looked up once. The defaults are the documented behaviour.
struct RunRules {
    var ignoresChangedStart = false
    var runsAfterEnd = false
    var retriesAttempts = false
    var keepsRequest = false
    var rewritesFinishedJob = false
    var chargesAfterAttempt = false
    var logsOffsets = false
    var logsStartDate = false
    /// Whether any rule needs the table of `Attempts`.
    var storesAttempts = false
}

extension RunRules {
    init(_ api: Scheduler0) {
        let quirks = api.quirks
        guard !quirks.isEmpty else { return }
        ignoresChangedStart = api.quirks.contains(.plannedRunStays)
        runsAfterEnd = quirks.contains(.runsAfterEndDate)
        retriesAttempts = quirks.contains(.retriesOfRetries)
        keepsRequest = quirks.contains(.attemptsKeepTheirRequest)
        rewritesFinishedJob = quirks.contains(.finishedJobsAreRewritten)
        chargesAfterAttempt = quirks.contains(.quotaCheckedAfterAttempt)
        logsOffsets = quirks.contains(.datesKeepOffset)
        logsStartDate = quirks.contains(.outcomesHaveNoIdentity)
        storesAttempts = keepsRequest || rewritesFinishedJob || api.quirks.contains(.retriesOfRetries)
    }
}
