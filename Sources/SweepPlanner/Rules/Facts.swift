/// What is known about one rerun, compared with the passing run. Rules see nothing else.
struct Facts {
    /// The kinds of event that rules tell apart.
    enum Event: CaseIterable {
        case responseLost, unavailable, outage, taskFails, taskUnfinished, retryAfter, taskRepeated, jobGone
        case repeatedWebhook, overlappingWebhooks, earlyWebhook, wrongSecret, deliveryFails, newField, lateWebhook
        case dependencyFails, otherJobs, quirk, date
        /// The rest of the fault catalogue, which only `--all` tries.
        case rareRequestFault, rareRunFault
    }

    /// How the test's call into the application ended. The cases are ordered from the weakest sign of a failure to the
    /// strongest.
    enum Signal: Comparable {
        case asUsual
        /// The call returned a different result, such as null or false, which may or may not mean failure.
        case changed
        /// The call returned 404, which it did not in the passing run.
        case notFound
        /// The call ended with an exception, an error status or a non-zero exit code.
        case error
        /// The call ended with a programming error, such as a missing key.
        case crash
    }

    /// The request into which the fault was injected, and what the application did next.
    struct Request {
        var method = "POST"
        var signal = Signal.asUsual
        /// Whether the signal was inferred from the test's later calls, because its steps were not seen.
        var isSignalInferred = false
        /// The status of the same request when it was sent again.
        var retryStatus: Int?
        /// Whether the application retried the request, and every retry failed.
        var gaveUp = false
        /// Whether more POST requests were carried out than in the passing run, and the number of jobs or runs differs.
        var leftDuplicate = false
        /// Whether the resources that a POST and its retry created both still exist.
        var keptBothResults = false
        /// Whether the same call into the application had deleted a job, and now has no replacement.
        var deletedJobFirst = false
        /// Whether the request was a redirected write that the application sent again only as a GET.
        var becameRead = false
        /// Whether the application could have seen the task's result.
        var lookedAtTask = false
        /// Whether the task was read by a call into the application that had not started it.
        var onlyPassesTaskOn = false
        /// Whether all calls after the fault may have been made after the test had already failed.
        var mayFollowFailure = false
        /// Whether a webhook handler made the request, and then failed its webhook.
        var failedItsWebhook = false
        /// Whether that webhook was retried, and the handler left the request out then.
        var wasLeftOutOfRetry = false
        /// Whether the request was a worker's report of executions, and later reports repeated all of its rows without
        /// adding more rows than the passing run had.
        var resentSameRows = false
    }

    /// The webhook that the event affected.
    struct Webhook {
        var wasAccepted = false
        var mayBeRetried = false
        /// Whether the failed delivery and its retry were within one advance, so that the test could not look in
        /// between.
        var wasRetriedAtOnce = false
        /// Whether the test failed before advancing the clock, at a point where the passing run had not yet received
        /// the webhook.
        var cameBeforeTestWaited = false
        /// Whether the handler made the declared call more often than usual.
        var repeatedDependency = false
        /// Whether the handler accepted the webhook, and then responded to a second copy with an error.
        var wasRepeatRefused = false
    }

    /// Whom a quirk affects: the application, only the test's own calls, or only failures that the test provokes.
    enum QuirkReach { case application, onlyTest, stagedFailures }

    /// How the handler failed in a lost run, which is a run that failed every attempt without an injected failure.
    enum LostRun: Equatable {
        case programmingError
        /// At least one attempt raised an error, but not all ended with a programming error.
        case otherError(ErrorRule?)
        case errorStatus
    }

    /// The result of the control run, which runs the same test under a milder version of the event.
    enum Control {
        case passes, fails
        /// The control run passes. It differs only in how many scheduled runs fall within the time that the test
        /// covers.
        case differsOnlyInPeriod
    }

    var event: Event
    var eventOccurred = true
    /// How the test failed, or nil if it passed.
    var failure: TestFailure.Kind?
    /// What the application did wrong, whether or not the test noticed.
    var violation: String?
    /// The control run is made only when a rule needs it. Until then this is nil.
    var control: Control?
    /// What the test package could not observe.
    var unobserved: Set<FailedSelfCheck.Observation> = []

    var request = Request()
    var webhook = Webhook()
    var quirkReach = QuirkReach.application
    var lostRun: LostRun?
    /// Whether the handler also fails in the passing run, which means that the test provokes the failure itself.
    var handlerFailsAnyway = false

    /// Whether the application sent one request again and again until the end.
    var endedInLoop = false
    /// Whether the test failed right after it read a request log that the event has changed.
    var failedOnRequestLog = false
    /// Whether the last call before the failure came from the test itself, and ran no jobs.
    var failedAfterReading = false
    /// Whether later calls in this world may belong to another test.
    var mayShareWorld = false
    var hasThreadConflict = false
    var hasExtraJob = false
    var hasMoreFailedWebhooks = false
    var hasWithheldWebhook = false
    /// Whether fewer webhooks arrived than usual.
    var lacksWebhook = false
    /// Whether the test computed a date that does not exist, or moved the clock to one in the past.
    var testUsedInvalidDate = false
    /// The UTC specs of this run and of the passing run, if they differ only by one hour.
    var seasonalSpec: (own: String, other: String)?
}
