/// Rules for the events of webhooks.
extension Rule {
    // MARK: Copies

    static let forgeryAccepted = Rule(
        "forgery-accepted", .finding, for: [.wrongSecret],
        when: "The handler accepted a webhook with a wrong secret, or with none."
    ) { facts in
        facts.violation.map(Verdict.finding)
    }

    static let forgeryNoticed = Rule(
        "forgery-noticed", .risk, for: [.wrongSecret],
        when: "The handler rejected a forged webhook, but the test failed."
    ) { _ in
        .risk("the handler rejected the webhook, but the test noticed it")
    }

    static let threadConflict = Rule(
        "thread-conflict", .risk, for: [.overlappingWebhooks, .earlyWebhook], reads: [.threads],
        when: "A handler on a second thread met a database error or a blocked event loop."
    ) { facts in
        guard facts.hasThreadConflict else { return nil }
        return .risk("the handler ran on a second thread and met a database error; give each thread a connection")
    }

    static let notIdempotent = Rule(
        "not-idempotent", .finding, for: [.repeatedWebhook, .overlappingWebhooks],
        when: "The test failed when a webhook arrived twice, in turn or at once."
    ) { _ in
        .finding("the handler did not ignore the second copy")
    }

    /// A test may make webhooks fail on purpose, so this rule applies only if more of them failed than usual.
    static let repeatRefused = Rule(
        "repeat-refused", .risk, for: [.repeatedWebhook],
        when: "The test passed, but the handler responded with an error to a webhook that it had accepted before."
    ) { facts in
        guard facts.failure == nil, facts.webhook.wasRepeatRefused, facts.hasMoreFailedWebhooks else { return nil }
        return .evidentRisk("the second copy got an error, so the real server would retry it and then fail the run")
    }

    // MARK: A new field

    static let newFieldRefused = Rule(
        "new-field-refused", .risk, for: [.newField],
        when: "The handler responded with an error to a webhook that had one more field."
    ) { facts in
        facts.hasMoreFailedWebhooks ? facts.violation.map(Verdict.evidentRisk) : nil
    }

    static let newFieldNoticed = Rule(
        "new-field-noticed", .passed, for: [.newField],
        when: "The handler accepted a webhook with one more field, and only the test compares the whole body."
    ) { _ in Verdict(.passed) }

    // MARK: Early and late

    static let retryNotAwaited = Rule(
        "retry-not-awaited", .tiedToTiming, for: [.earlyWebhook],
        when: "The handler rejected an early webhook, and the test did not wait for the retry."
    ) { facts in
        !facts.webhook.wasAccepted && facts.webhook.mayBeRetried ? Verdict(.tiedToTiming) : nil
    }

    static let arrivedBeforeTestWaited = Rule(
        "arrived-before-test-waited", .tiedToTiming, for: [.earlyWebhook],
        when: "The handler accepted an early webhook, and the test failed before it moved the clock."
    ) { facts in
        guard facts.webhook.wasAccepted, facts.webhook.cameBeforeTestWaited else { return nil }
        return facts.failure == .application ? nil : Verdict(.tiedToTiming)
    }

    static let earlyWebhookMishandled = Rule(
        "early-webhook-mishandled", .finding, for: [.earlyWebhook],
        when: "The test failed when a webhook arrived before `POST /jobs` had returned."
    ) { facts in
        let response = facts.webhook.wasAccepted ? "accepted the webhook" : "rejected the webhook, and retryMax is 0"
        return .finding("the handler \(response)")
    }

    static let failsWhenMerelyLate = Rule(
        "fails-when-merely-late", .tiedToTiming, for: [.deliveryFails, .lateWebhook], needsControl: true,
        when: "The test also fails when the same run is only a little late."
    ) { facts in
        facts.control == .fails ? Verdict(.tiedToTiming) : nil
    }

    static let wrongAfterMidnight = Rule(
        "wrong-after-midnight", .risk, for: [.lateWebhook],
        when: "The test fails when a run arrives after midnight, and passes when it arrives just before."
    ) { _ in
        .risk("the test passes when the same run arrives just before midnight")
    }

    // MARK: A failed delivery

    static let runLost = Rule(
        "run-lost", .risk, for: [.deliveryFails],
        when: "A delivery failed, and the job's `retryMax` is 0."
    ) { facts in
        facts.webhook.mayBeRetried ? nil : .evidentRisk("the job's retryMax is 0, so the run is lost")
    }

    /// A retry arrives later than the first attempt, and shows in the logs. Either can fail a strict test although the
    /// application is correct.
    static let retryIsLate = Rule(
        "retry-is-late", .tiedToTiming, for: [.deliveryFails],
        when: "A delivery failed. The test then failed before the retry, or after reading a log that shows it."
    ) { facts in
        !facts.webhook.wasRetriedAtOnce || facts.failedAfterReading ? Verdict(.tiedToTiming) : nil
    }

    static let retryMishandled = Rule(
        "retry-mishandled", .finding, for: [.deliveryFails],
        when: "A delivery failed and was retried in time, but the test failed."
    ) { _ in
        .finding("the retry did not make up for it")
    }

    // MARK: A declared dependency

    static let dependencyFailureReported = Rule(
        "dependency-failure-reported", .reported, for: [.dependencyFails],
        when: "A declared call failed, and the handler responded with an error."
    ) { facts in
        facts.webhook.wasAccepted ? nil : Verdict(.reported)
    }

    static let dependencyCallRepeated = Rule(
        "dependency-call-repeated", .tiedToTiming, for: [.dependencyFails],
        when: "The handler repeated a failed declared call. The test may have noticed only the delay or the attempt."
    ) { facts in
        facts.webhook.repeatedDependency ? Verdict(.tiedToTiming) : nil
    }

    static let failureAcknowledged = Rule(
        "failure-acknowledged", .finding, for: [.dependencyFails],
        when: "A declared call failed, and the handler responded with success without repeating it."
    ) { _ in
        .finding("the handler responded with success, and did not repeat the call")
    }
}
