/// Rules that hold under most events.
extension Rule {
    static let failedBeforeEvent = Rule("failed-before-event") { facts in
        !facts.eventOccurred && facts.failure != nil ? Verdict(.flaky) : nil
    }

    static let eventNotReached = Rule("event-not-reached") { facts in
        facts.eventOccurred ? nil : Verdict(.notReached)
    }

    /// The test has not seen what the webhook would have done, or misses it.
    static let webhookWithheld = Rule("webhook-withheld") { facts in
        facts.hasWithheldWebhook && (facts.failure == nil || facts.lacksWebhook) ? Verdict(.withheld) : nil
    }

    static let testPassed = Rule("test-passed") { facts in
        facts.failure == nil ? Verdict(.passed) : nil
    }

    static let endlessLoop = Rule(
        "endless-loop", for: [.responseLost, .unavailable, .taskFails, .taskUnfinished, .otherJobs, .quirk]
    ) { facts in
        guard facts.failure == .timeout, facts.endedInLoop else { return nil }
        return .finding("the application kept repeating one request, although the response was final")
    }

    /// A date is judged by neutral dates instead, since a test can wait for a date that it has named.
    static let timeLimit = Rule("time-limit", for: Facts.Event.allCases.filter { $0 != .date }) { facts in
        guard facts.failure == .timeout else { return nil }
        return .risk("the application was still waiting at the sweep's time limit; raise that limit above its own")
    }

    static let assertsOnRequestLog = Rule(
        "asserts-on-request-log",
        for: requestErrors + [.taskUnfinished, .jobGone, .duplicateWebhook, .otherJobs, .quirk]
    ) { facts in
        facts.failedOnRequestLog ? Verdict(.countsRequests) : nil
    }

    static let rareFault = Rule("rare-fault", for: [.rareRunFault]) { _ in .risk() }
}
