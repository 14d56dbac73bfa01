/// Rules that tell a bug from a failure that the application reported, by what it did after a fault at one request.
extension Rule {
    /// The events under which a request, or the task behind it, fails.
    static let requestErrors: [Facts.Event] = [.responseLost, .unavailable, .outage, .taskFails, .rareRequestFault]

    // MARK: Retries

    static let retriedTooSoon = Rule("retried-too-soon", for: [.retryAfter]) { facts in
        facts.violation.map(Verdict.evidentRisk)
    }

    /// The same request also gets a 503 without Retry-After.
    static let judgedByAnotherVariant = Rule("judged-by-another-variant", for: [.retryAfter]) { _ in Verdict(.passed) }

    static let extraJobUnnoticed = Rule("extra-job-unnoticed", for: [.responseLost]) { facts in
        guard facts.failure == nil, facts.hasExtraJob else { return nil }
        return Verdict(.unnoticed, "the test passed, but an extra job was left behind")
    }

    static let duplicateCreated = Rule("duplicate-created", for: requestErrors + [.taskUnfinished]) { facts in
        guard facts.request.leftDuplicate else { return nil }
        return facts.bug(facts.event == .taskUnfinished ? "the application created the jobs again" : nil)
    }

    static let retryRejected = Rule("retry-rejected", for: [.responseLost]) { facts in
        guard let status = facts.request.retryStatus, status >= 400 else { return nil }
        return .finding("the retry got \(status), because the first request had been carried out")
    }

    /// A test that stops early can end with the usual number of jobs, so `duplicate-created` does not see them all.
    static let blindRetry = Rule("blind-retry", for: [.responseLost]) { facts in
        facts.request.keptBothResults ? .finding() : nil
    }

    static let retryNoticed = Rule("retry-noticed", for: requestErrors) { facts in
        guard let status = facts.request.retryStatus, status < 400 else { return nil }
        return .risk("the application retried with success, but the test noticed the retry")
    }

    static let outageSurvived = Rule("outage-survived", for: [.outage]) { facts in
        facts.request.gaveUp ? nil : .risk("the application kept trying, but the test noticed the delay")
    }

    static let deleteAbandoned = Rule("delete-abandoned", for: [.outage]) { facts in
        guard facts.request.method == "DELETE" else { return nil }
        return .risk("the application gave up silently, which is safe only if what it left behind does no harm")
    }

    static let outageHidden = Rule("outage-hidden", for: [.outage]) { _ in
        .finding("the application gave up, and did not report the error")
    }

    // MARK: Tasks

    static let taskRanTwice = Rule("task-ran-twice", for: [.taskRepeated]) { facts in
        .evidentRisk(facts.request.signal == .crash ? "the application could not read the output" : nil)
    }

    static let taskReadAgain = Rule("task-read-again", for: [.taskUnfinished]) { facts in
        guard facts.request.retryStatus != nil else { return nil }
        return .risk("the application read the task again, but the test noticed the wait")
    }

    static let taskStatePassedOn = Rule("task-state-passed-on", for: [.taskUnfinished]) { facts in
        guard facts.request.onlyPassesTaskOn, facts.request.signal != .crash else { return nil }
        return .risk("this call reads the task only once; its caller has to repeat it")
    }

    static let taskReadOnce = Rule("task-read-once", for: [.taskUnfinished]) { _ in
        .finding("the application read the task only once")
    }

    static let failedTaskCrashes = Rule("failed-task-crashes", for: [.taskFails]) { facts in
        guard facts.request.signal == .crash else { return nil }
        return .finding("the application took the failed task for a success, and crashed")
    }

    static let taskNeverRead = Rule("task-never-read", for: [.taskFails]) { facts in
        facts.request.lookedAtTask ? nil : .finding("the application never read the task")
    }

    // MARK: Requests of a webhook handler

    static let webhookRetryIgnored = Rule("webhook-retry-ignored", for: requestErrors) { facts in
        guard facts.request.failedItsWebhook, facts.request.wasLeftOutOfRetry else { return nil }
        return facts.bug("the handler failed, and then ignored the retry of the webhook")
    }

    static let reportedToScheduler = Rule("reported-to-scheduler", for: requestErrors) { facts in
        facts.request.failedItsWebhook ? Verdict(.reported) : nil
    }

    // MARK: What the caller was told

    static let errorHandlingFailed = Rule("error-handling-failed", for: requestErrors) { facts in
        facts.failure == .errorHandler ? facts.bug("the application's error handling failed") : nil
    }

    static let errorBecameCrash = Rule("error-became-crash", for: requestErrors) { facts in
        facts.request.signal == .crash ? .risk("the error reached the caller, but as a programming error") : nil
    }

    static let processCrashed = Rule("process-crashed", for: requestErrors) { facts in
        guard facts.failure == .signal, facts.request.signal == .error else { return nil }
        return .risk("the process crashed; the reproduction shows whether in the application or in the test")
    }

    static let errorBecameNotFound = Rule("error-became-not-found", for: requestErrors) { facts in
        guard facts.request.signal == .notFound, facts.request.method == "GET" else { return nil }
        return facts.bug("the application took the error for no result")
    }

    static let deletedBeforeCreating = Rule("deleted-before-creating", for: requestErrors) { facts in
        guard facts.request.signal == .error, facts.request.deletedJobFirst else { return nil }
        return .risk("the application reported the error, but had deleted the old job first; create, then delete")
    }

    static let errorReported = Rule("error-reported", for: requestErrors) { facts in
        facts.request.signal >= .notFound ? Verdict(.reported) : nil
    }

    static let resultChanged = Rule("result-changed", for: requestErrors) { facts in
        guard facts.request.signal == .changed else { return nil }
        return .risk(
            "the application returned another result, which may be how it reports the failure; "
                + "an exception or an error status would show that")
    }

    static let worldMayBeShared = Rule("world-may-be-shared", for: requestErrors) { facts in
        guard facts.mayShareWorld else { return nil }
        return .risk(
            "the application may have hidden the error, or the later calls may be another test's; "
                + "name the test with PUT /__admin/test, or give each test a world")
    }

    static let failureTimeUnknown = Rule("failure-time-unknown", for: requestErrors) { facts in
        guard facts.request.mayFollowFailure else { return nil }
        return .risk(
            "the application may have hidden the error, or the test went on after it had failed; "
                + "let the test read the world's jobs before it asks the application")
    }

    static let errorHidden = Rule("error-hidden", for: requestErrors) { facts in
        let reason = "the application did not report the \(facts.event == .taskFails ? "failure" : "error")"
        let doubt = ", or the test reads the world before it checks for one"
        return facts.bug(facts.request.isSignalInferred ? reason + doubt : reason)
    }

    static let goneJobNotHandled = Rule("gone-job-not-handled", for: [.jobGone]) { _ in .risk() }
}

extension Facts {
    /// An ordinary correct application need not survive a rare fault, so there a bug is only a risk.
    fileprivate func bug(_ reason: String?) -> Verdict { event == .rareRequestFault ? .risk(reason) : .finding(reason) }
}
