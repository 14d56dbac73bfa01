extension Rule {
    /// Every rule about a test. The first that applies gives the verdict.
    static let precedence: [Rule] = [
        // The event did not occur.
        failedBeforeEvent, eventNotReached,

        // The world shows a mistake, whatever the test asserts.
        forgeryAccepted, newFieldRefused, retriedTooSoon,

        // The test passed, or only misses a webhook that was withheld.
        deletedOtherJobs, extraJobUnnoticed, seasonalSpecUnnoticed, webhookWithheld, testPassed,

        // From here on the test has failed. These events are never findings.
        judgedByAnotherVariant, taskRanTwice, forgeryNoticed, newFieldNoticed, runLost,

        // The failure may be the test's own.
        onlyTestMeetsQuirk, passesWhenTestIsSpared, failsWithOneOtherJob, threadConflict, endlessLoop, timeLimit,
        assertsOnRequestLog, testUsedInvalidDate, seasonalSpecInDatedTest, failsOnNeutralDate, periodHasOtherRuns,

        // An event at one request.
        duplicateCreated, taskReadAgain, taskStatePassedOn, taskReadOnce, errorHandlingFailed, retryRejected,
        webhookRetryIgnored, reportedToScheduler, failedTaskCrashes, errorBecameCrash, processCrashed,
        errorBecameNotFound,
        deletedBeforeCreating, errorReported, taskNeverRead, resultChanged, blindRetry, worldMayBeShared,
        failureTimeUnknown, outageSurvived,
        deleteAbandoned, outageHidden, retryNoticed, errorHidden, goneJobNotHandled,

        // An event of a webhook.
        notIdempotent, retryNotAwaited, arrivedBeforeTestWaited, earlyWebhookMishandled, retryIsLate,
        failsWhenMerelyLate, retryMishandled, wrongAfterMidnight, dependencyFailureReported, dependencyCallRepeated,
        failureAcknowledged,

        // An event of the whole test.
        firstPageOnly, quirkMeetsStagedFailure, reliesOnDocumentation, calendarBug, rareFault,
    ]

    /// The rules about a run that used up its attempts. They add a result, unless the test has a finding already.
    static let handlerPrecedence: [Rule] = [
        handlerFailsAnyway, handlerFailsOnNeutralDate, handlerAccident, handlerRaised, handlerRefused,
    ]
}

/// What becomes of a verdict that further runs do not bear out.
extension Verdict {
    static let flaky = Verdict(.flaky).named("flaky")
    static let failedOnce = risk("it failed in only one of several reruns").named("failed-once")
    static let namesItsDates = Verdict(.tiedToDates).named("names-its-dates")
    static let neverRetries = Verdict(.passed).named("never-retries")
}
