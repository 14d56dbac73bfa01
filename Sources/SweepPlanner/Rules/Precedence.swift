extension Rule {
    /// Every rule about a test. The first that applies gives the verdict.
    static let precedence: [Rule] = [
        // The event did not occur.
        failedBeforeEvent, eventNotReached,

        // The trace shows a bug, whatever the test asserts.
        forgeryAccepted, newFieldRefused, retriedTooSoon,

        // The test passed, or only misses a webhook that was withheld.
        deletedOtherJobs, extraJobUnnoticed, seasonalSpecUnnoticed, repeatRefused, webhookWithheld, testPassed,

        // From here on the test has failed. These events are never findings.
        judgedByAnotherVariant, taskRanTwice, forgeryNoticed, newFieldNoticed, runLost,

        // The failure may be the test's own.
        onlyTestMeetsQuirk, passesWhenTestIsSpared, failsWithOneOtherJob, threadConflict, endlessLoop, timeLimit,
        assertsOnRequestLog, testUsedInvalidDate, seasonalSpecInDatedTest, failsOnNeutralDate, periodHasOtherRuns,

        // These rules judge a fault at one request.
        duplicateCreated, taskReadAgain, taskStatePassedOn, taskReadOnce, errorHandlingFailed, retryRejected,
        webhookRetryIgnored, reportedToScheduler, failedTaskCrashes, errorBecameCrash, processCrashed,
        writeBecameRead, errorBecameNotFound, deletedBeforeCreating, errorReported, taskNeverRead, resultChanged,
        reportRepeated,
        blindRetry, worldMayBeShared, failureTimeUnknown, outageSurvived, deleteAbandoned, outageHidden, retryNoticed,
        errorHidden, goneJobNotHandled,

        // These rules judge an event that affects a webhook.
        notIdempotent, retryNotAwaited, arrivedBeforeTestWaited, earlyWebhookMishandled, retryIsLate,
        failsWhenMerelyLate, retryMishandled, wrongAfterMidnight, dependencyFailureReported, dependencyCallRepeated,
        failureAcknowledged,

        // These rules judge an event that lasts for the whole test, or a rare fault of a run.
        firstPageOnly, quirkMeetsStagedFailure, reliesOnDocumentation, calendarBug, rareFault,
    ]

    /// The rules about a run that used up its attempts. They add a result, unless the test has a finding already.
    static let handlerPrecedence: [Rule] = [
        handlerFailsAnyway, handlerFailsOnNeutralDate, handlerAccident, handlerRaised, handlerRefused,
    ]
}

/// Verdicts that do not follow from the facts of one rerun.
enum TrialRule: String, CaseIterable {
    case flaky
    case failedOnce = "failed-once"
    case namesItsDates = "names-its-dates"
    case neverRetries = "never-retries"
    case selfCheckFailed = "self-check-failed"

    var verdict: Verdict {
        let verdict: Verdict =
            switch self {
            case .flaky: Verdict(.flaky)
            case .failedOnce: .risk("it failed in only one of several reruns")
            case .namesItsDates: Verdict(.tiedToDates)
            case .neverRetries: Verdict(.passed)
            case .selfCheckFailed: .risk("the test failed, but the check that would judge it is switched off")
            }
        return verdict.named(rawValue)
    }

    var summary: String {
        switch self {
        case .flaky: "The failure did not repeat, or the test also failed without any event."
        case .failedOnce: "The event may start a race, and the test failed in only one of several reruns."
        case .namesItsDates: "An earlier variant showed that the test has fixed dates, so this date was not tried."
        case .neverRetries: "The application did not retry a plain 503, so `Retry-After` was not tried."
        case .selfCheckFailed: "The test failed, and a rule needs a fact that the test package could not observe."
        }
    }
}
