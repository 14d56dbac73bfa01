extension Quirk {
    /// What a quirk does to an application. A failed test's report lists the gravest first.
    package enum Consequence: Comparable {
        case changesRunsOrData, changesResponse, changesFormat
    }

    package var consequence: Consequence {
        if isWarningOnly || Self.ofRunsAndData.contains(self) { return .changesRunsOrData }
        return facts.isReported ? .changesResponse : .changesFormat
    }

    private static let ofRunsAndData: Set<Quirk> = [
        .cronSecondsFirst, .firstRunAtOnce, .firstRunAtStartDate, .zuluDatesAreLocal, .plannedRunStays,
        .idleJobsStayIdle, .retriesOfRetries, .executionsNeverRenewed, .deletedJobsComeBack,
        .deletedExecutorsWork, .executorUpdateClears, .pullListsInactiveJobs, .bodyIdWins, .cleanupRetiresJobs,
        .snakeCaseSettingsOnly, .schedulerNeverRecovers, .repeatedHourRunsTwice, .cronSearchFiveYears,
        .reportedJobsStayActive, .reportTimesNeedOffset, .updateSkipsZeroValues, .anyPathIsRestored, .runsAfterEndDate,
        .attemptsKeepTheirRequest, .finishedJobsAreRewritten, .quotaCheckedAfterAttempt, .featureThreeRequeuesJobs,
        .testInvokeRetries, .updateReplacesJob,
    ]
}
