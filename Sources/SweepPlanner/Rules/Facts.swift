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

    /// What the call that the test made into the application gave back, from the weakest sign of a failure to the
    /// strongest.
    enum Signal: Comparable {
        case asUsual
        /// Another result, which may or may not mean failure: null, false, another word.
        case changed
        /// 404, where the passing run found something.
        case notFound
        /// An exception, an error status or an exit code.
        case error
        /// A programming error, such as a missing key.
        case crash
    }

    /// The request that met the fault, and what the application did next.
    struct Request {
        var method = "POST"
        var signal = Signal.asUsual
        /// Whether the signal was inferred from the test's later calls, because its steps were not seen.
        var isSignalInferred = false
        /// The status of the same request when it was sent again.
        var retryStatus: Int?
        /// Whether it was sent again, and every one of those failed.
        var gaveUp = false
        /// Whether more POST requests were carried out than usual, and the world shows it.
        var leftDuplicate = false
        /// Whether what a repeated POST created is still there.
        var keptBothResults = false
        /// Whether the same call into the application had deleted a job, and now has no replacement.
        var deletedJobFirst = false
        /// Whether the application could have seen the task's result.
        var lookedAtTask = false
        /// Whether the task was read by a call into the application that had not started it.
        var onlyPassesTaskOn = false
        /// Whether every later call may have come after the test had failed.
        var mayFollowFailure = false
        /// Whether a webhook handler made the request, and then failed its webhook.
        var failedItsWebhook = false
        /// Whether that webhook was retried, and the handler left the request out then.
        var wasLeftOutOfRetry = false
        /// Whether it was a worker's report, and later reports had all of its rows again and no additional ones.
        var resentSameRows = false
    }

    /// The webhook that met the event.
    struct Webhook {
        var wasAccepted = false
        var mayBeRetried = false
        /// Whether its retry came before the test could look.
        var wasRetriedAtOnce = false
        /// Whether the test failed at a point where it usually has no webhook yet.
        var cameBeforeTestWaited = false
        /// Whether the handler made the declared call more often than usual.
        var repeatedDependency = false
        /// Whether the handler accepted it, and responded to its repetition with an error.
        var wasRepeatRefused = false
    }

    /// Whom a quirk affects: the application, only the test's own calls, or only failures that the test provokes.
    enum QuirkReach { case application, onlyTest, stagedFailures }

    /// How a run ended that used up its attempts without an injected failure.
    enum LostRun: Equatable {
        case programmingError
        /// The rule is nil for an error that a package of 0.2.0 has judged.
        case otherError(ErrorRule?)
        case errorStatus
    }

    /// The run that a rule compares with: the same test under a harmless version of the event.
    enum Control {
        case passes, fails
        /// It passes, and differs only in how many runs of the same schedules fall into the test's period.
        case differsOnlyInPeriod
    }

    var event: Event
    var eventOccurred = true
    /// This is nil if the test passed.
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
    /// Whether the test provokes such failures itself, as its passing run shows.
    var handlerFailsAnyway = false

    /// Whether the application sent one request again and again until the end.
    var endedInLoop = false
    /// Whether the test failed right after it read a request log that the event has changed.
    var failedOnRequestLog = false
    /// Whether the test's last call was one of its own that ran no jobs.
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
    /// A UTC spec that differs by one hour between the seasons.
    var seasonalSpec: (own: String, other: String)?
}
