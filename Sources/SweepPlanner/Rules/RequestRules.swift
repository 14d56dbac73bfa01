/// Rules for a fault at one request. The application's next actions tell a bug from a correctly reported error.
extension Rule {
    /// The events under which a request, or the task behind it, fails.
    static let requestErrors: [Facts.Event] = [.responseLost, .unavailable, .outage, .taskFails, .rareRequestFault]

    // MARK: Retries

    static let retriedTooSoon = Rule(
        "retried-too-soon", .risk, for: [.retryAfter],
        when: "The application retried before the time in `Retry-After` had passed."
    ) { facts in
        facts.violation.map(Verdict.evidentRisk)
    }

    static let judgedByAnotherVariant = Rule(
        "judged-by-another-variant", .passed, for: [.retryAfter],
        when: "The test failed after a 503 with `Retry-After`. The variant with a plain 503 judges that."
    ) { _ in Verdict(.passed) }

    static let extraJobUnnoticed = Rule(
        "extra-job-unnoticed", .unnoticed, for: [.responseLost],
        when: "The test passed after a lost response, but the world has an extra job."
    ) { facts in
        guard facts.failure == nil, facts.hasExtraJob else { return nil }
        return Verdict(.unnoticed, "the test passed, but an extra job was left behind")
    }

    static let duplicateCreated = Rule(
        "duplicate-created", .finding, for: requestErrors + [.taskUnfinished], reads: [.callers],
        when: "More POST requests were carried out than usual, and the jobs or runs differ."
    ) { facts in
        guard facts.request.leftDuplicate, !facts.request.resentSameRows else { return nil }
        return facts.bug("the application created \(facts.event == .taskUnfinished ? "the jobs again" : "a duplicate")")
    }

    static let retryRejected = Rule(
        "retry-rejected", .finding, for: [.responseLost],
        when: "The retry after a lost response got an error, and the test failed."
    ) { facts in
        guard let status = facts.request.retryStatus, status >= 400 else { return nil }
        return .finding("the retry got \(status), because the first request had been carried out")
    }

    /// This rule finds duplicates that `duplicate-created` misses. A test that fails before it has created all of its
    /// jobs can end with the usual number, although one of them is a duplicate.
    static let blindRetry = Rule(
        "blind-retry", .finding, for: [.responseLost],
        when: "The application repeated a POST after a lost response, and kept both results."
    ) { facts in
        facts.request.keptBothResults ? .finding("the application sent it again, and kept both results") : nil
    }

    static let reportRepeated = Rule(
        "report-repeated", .risk, for: requestErrors,
        when: "A worker sent the rows of an unconfirmed report again, with the same `uniqueId`."
    ) { facts in
        guard facts.request.resentSameRows else { return nil }
        // A successful retry within the same call is left to `retry-noticed`. If both results were kept, this rule
        // applies after all, because `blind-retry` would otherwise make it a finding.
        guard facts.request.retryStatus == nil || facts.request.keptBothResults || facts.request.gaveUp else {
            return nil
        }
        return .risk("the worker reported the rows again with the same uniqueId, and the test noticed that")
    }

    static let retryNoticed = Rule(
        "retry-noticed", .risk, for: requestErrors,
        when: "The application's retry succeeded, but the test failed."
    ) { facts in
        guard let status = facts.request.retryStatus, status < 400 else { return nil }
        return .risk("the application retried with success, but the test noticed the retry")
    }

    static let outageSurvived = Rule(
        "outage-survived", .risk, for: [.outage],
        when: "The application retried until the outage ended, but the test failed."
    ) { facts in
        facts.request.gaveUp ? nil : .risk("the application kept trying, but the test noticed the delay")
    }

    static let deleteAbandoned = Rule(
        "delete-abandoned", .risk, for: [.outage],
        when: "The application gave up on a DELETE during an outage, and did not report that."
    ) { facts in
        guard facts.request.method == "DELETE" else { return nil }
        return .risk("the application gave up silently, which is safe only if what it left behind does no harm")
    }

    static let outageHidden = Rule(
        "outage-hidden", .finding, for: [.outage],
        when: "The application gave up on another request during an outage, and did not report that."
    ) { _ in
        .finding("the application gave up, and did not report the error")
    }

    // MARK: Tasks

    static let taskRanTwice = Rule(
        "task-ran-twice", .risk, for: [.taskRepeated],
        when: "The test failed when a task created its jobs twice."
    ) { facts in
        .evidentRisk(facts.request.signal == .crash ? "the application could not read the output" : nil)
    }

    static let taskReadAgain = Rule(
        "task-read-again", .risk, for: [.taskUnfinished],
        when: "The application read an unfinished task again, but the test failed."
    ) { facts in
        guard facts.request.retryStatus != nil else { return nil }
        return .risk("the application read the task again, but the test noticed the wait")
    }

    static let taskStatePassedOn = Rule(
        "task-state-passed-on", .risk, for: [.taskUnfinished], reads: [.returns],
        when: "A function read an unfinished task once, and had not started it. Its caller may be meant to poll."
    ) { facts in
        guard facts.request.onlyPassesTaskOn, facts.request.signal != .crash else { return nil }
        return .risk("this call reads the task only once; its caller has to repeat it")
    }

    static let taskReadOnce = Rule(
        "task-read-once", .finding, for: [.taskUnfinished],
        when: "The application read an unfinished task only once."
    ) { _ in
        .finding("the application read the task only once")
    }

    static let failedTaskCrashes = Rule(
        "failed-task-crashes", .finding, for: [.taskFails], reads: [.returns],
        when: "A failed task led to a programming error in the application."
    ) { facts in
        guard facts.request.signal == .crash else { return nil }
        return .finding("the application crashed after the task had failed")
    }

    static let taskNeverRead = Rule(
        "task-never-read", .finding, for: [.taskFails],
        when: "A task failed, and the application never read it."
    ) { facts in
        facts.request.lookedAtTask ? nil : .finding("the application never read the task")
    }

    // MARK: Requests of a webhook handler

    static let webhookRetryIgnored = Rule(
        "webhook-retry-ignored", .finding, for: requestErrors,
        when: "A handler's request failed, and the handler left it out when the webhook was retried."
    ) { facts in
        guard facts.request.failedItsWebhook, facts.request.wasLeftOutOfRetry else { return nil }
        return facts.bug("the handler failed, and then ignored the retry of the webhook")
    }

    static let reportedToScheduler = Rule(
        "reported-to-scheduler", .reported, for: requestErrors,
        when: "A handler's request failed, and the handler responded with an error."
    ) { facts in
        facts.request.failedItsWebhook ? Verdict(.reported) : nil
    }

    // MARK: What the application reported to its caller

    static let errorHandlingFailed = Rule(
        "error-handling-failed", .finding, for: requestErrors, reads: [.errorOrigin],
        when: "The application raised a programming error while it handled the failure."
    ) { facts in
        facts.failure == .errorHandler ? facts.bug("the application's error handling failed") : nil
    }

    static let errorBecameCrash = Rule(
        "error-became-crash", .risk, for: requestErrors, reads: [.returns],
        when: "A failed request reached the test as a programming error."
    ) { facts in
        facts.request.signal == .crash ? .risk("the error reached the caller, but as a programming error") : nil
    }

    static let processCrashed = Rule(
        "process-crashed", .risk, for: requestErrors,
        when: "A signal ended the swept command after a failed request."
    ) { facts in
        guard facts.failure == .signal, facts.request.signal == .error else { return nil }
        return .risk("the process crashed; the reproduction shows whether in the application or in the test")
    }

    /// Where the application's results are not seen, a test that fails at once would otherwise count as a reported error.
    static let writeBecameRead = Rule(
        "write-became-read", .risk, for: [.rareRequestFault],
        when: "A swept command repeated a redirected write as a GET."
    ) { facts in
        guard facts.request.becameRead, facts.request.isSignalInferred else { return nil }
        return .risk("the application repeated the write as a GET, so it was lost (the hazard lost-write)")
    }

    static let errorBecameNotFound = Rule(
        "error-became-not-found", .finding, for: requestErrors,
        when: "The application responded with 404 after one of its reads had failed."
    ) { facts in
        guard facts.request.signal == .notFound, facts.request.method == "GET" else { return nil }
        return facts.bug("the application took the error for no result")
    }

    static let deletedBeforeCreating = Rule(
        "deleted-before-creating", .risk, for: requestErrors,
        when: "The application reported that it could not create a job, but had deleted the old one."
    ) { facts in
        guard facts.request.signal == .error, facts.request.deletedJobFirst else { return nil }
        return .risk("the application reported the error, but had deleted the old job first; create, then delete")
    }

    static let errorReported = Rule(
        "error-reported", .reported, for: requestErrors,
        when: "The test's call into the application ended with an exception, an error status or an exit code."
    ) { facts in
        facts.request.signal >= .notFound ? Verdict(.reported) : nil
    }

    static let resultChanged = Rule(
        "result-changed", .risk, for: requestErrors,
        when: "The application returned something else than usual, such as `False` or another page."
    ) { facts in
        guard facts.request.signal == .changed else { return nil }
        return .risk(
            "the application returned another result, which may be how it reports the failure; "
                + "an exception or an error status would show that")
    }

    static let worldMayBeShared = Rule(
        "world-may-be-shared", .risk, for: requestErrors,
        when: "The command went on after a failed request, but the later calls may be another test's."
    ) { facts in
        guard facts.mayShareWorld else { return nil }
        return .risk(
            "the application may have hidden the error, or the later calls may be another test's; "
                + "name the test with PUT /__admin/test, or give each test a world")
    }

    static let failureTimeUnknown = Rule(
        "failure-time-unknown", .risk, for: requestErrors, reads: [.firstFailure],
        when: "The application made more calls, but an assertion that does not stop the test may have failed earlier."
    ) { facts in
        guard facts.request.mayFollowFailure else { return nil }
        return .risk(
            "the application may have hidden the error, or the test went on after it had failed; "
                + "let the test read the world's jobs before it asks the application")
    }

    static let errorHidden = Rule(
        "error-hidden", .finding, for: requestErrors,
        when: "A request or a task failed, the application returned as usual, and the test failed later."
    ) { facts in
        let reason = "the application did not report the \(facts.event == .taskFails ? "failure" : "error")"
        let doubt = ", or the test reads the world before it checks for one"
        return facts.bug(facts.request.isSignalInferred ? reason + doubt : reason)
    }

    static let goneJobNotHandled = Rule(
        "gone-job-not-handled", .risk, for: [.jobGone],
        when: "The test failed when the job that the application updates had been deleted."
    ) { _ in .risk() }
}

extension Facts {
    /// Returns `.risk` for a rare fault, which an application need not survive, and otherwise `.finding`.
    fileprivate func bug(_ reason: String) -> Verdict { event == .rareRequestFault ? .risk(reason) : .finding(reason) }
}
