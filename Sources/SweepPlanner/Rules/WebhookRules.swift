/// Rules for the events of webhooks.
extension Rule {
    // MARK: Copies

    static let forgeryAccepted = Rule("forgery-accepted", for: [.wrongSecret]) { facts in
        facts.violation.map(Verdict.finding)
    }

    static let forgeryNoticed = Rule("forgery-noticed", for: [.wrongSecret]) { _ in
        .risk("the handler rejected the webhook, but the test noticed it")
    }

    static let threadConflict = Rule("thread-conflict", for: [.duplicateWebhook, .earlyWebhook]) { facts in
        guard facts.hasThreadConflict else { return nil }
        return .risk("the handler ran on a second thread and met a database error; give each thread a connection")
    }

    static let notIdempotent = Rule("not-idempotent", for: [.duplicateWebhook]) { _ in .finding() }

    // MARK: A new field

    static let newFieldRefused = Rule("new-field-refused", for: [.newField]) { facts in
        facts.hasMoreFailedWebhooks ? facts.violation.map(Verdict.evidentRisk) : nil
    }

    /// The handler has accepted the webhook. It is the test that compares the whole body.
    static let newFieldNoticed = Rule("new-field-noticed", for: [.newField]) { _ in Verdict(.passed) }

    // MARK: Early and late

    static let retryNotAwaited = Rule("retry-not-awaited", for: [.earlyWebhook]) { facts in
        !facts.webhook.wasAccepted && facts.webhook.mayBeRetried ? Verdict(.tiedToTiming) : nil
    }

    static let arrivedBeforeTestWaited = Rule("arrived-before-test-waited", for: [.earlyWebhook]) { facts in
        guard facts.webhook.wasAccepted, facts.webhook.cameBeforeTestWaited else { return nil }
        return facts.failure == .application ? nil : Verdict(.tiedToTiming)
    }

    static let earlyWebhookMishandled = Rule("early-webhook-mishandled", for: [.earlyWebhook]) { facts in
        let response = facts.webhook.wasAccepted ? "accepted the webhook" : "rejected the webhook, and retryMax is 0"
        return .finding("the handler \(response)")
    }

    static let failsWhenMerelyLate = Rule(
        "fails-when-merely-late", for: [.deliveryFails, .lateWebhook], needsControl: true
    ) { facts in
        facts.control == .fails ? Verdict(.tiedToTiming) : nil
    }

    static let wrongAfterMidnight = Rule("wrong-after-midnight", for: [.lateWebhook]) { _ in
        .risk("the test passes when the same run arrives just before midnight")
    }

    // MARK: A failed delivery

    static let runLost = Rule("run-lost", for: [.deliveryFails]) { facts in
        facts.webhook.mayBeRetried ? nil : .evidentRisk("the job's retryMax is 0, so the run is lost")
    }

    /// A retry is late, and shows in the logs. A test may insist on neither without the application being wrong.
    static let retryIsLate = Rule("retry-is-late", for: [.deliveryFails]) { facts in
        !facts.webhook.wasRetriedAtOnce || facts.failedAfterReading ? Verdict(.tiedToTiming) : nil
    }

    static let retryMishandled = Rule("retry-mishandled", for: [.deliveryFails]) { _ in .finding() }

    // MARK: A declared dependency

    static let dependencyFailureReported = Rule("dependency-failure-reported", for: [.dependencyFails]) { facts in
        facts.webhook.wasAccepted ? nil : Verdict(.reported)
    }

    /// The work was done in the end. The test has only noticed the delay, or the failed attempt.
    static let dependencyCallRepeated = Rule("dependency-call-repeated", for: [.dependencyFails]) { facts in
        facts.webhook.repeatedDependency ? Verdict(.tiedToTiming) : nil
    }

    static let failureAcknowledged = Rule("failure-acknowledged", for: [.dependencyFails]) { _ in
        .finding("the handler responded with success, and did not repeat the call")
    }
}
