/// Rules that hold under most events.
extension Rule {
    static let failedBeforeEvent = Rule(
        "failed-before-event", .flaky,
        when: "The test failed although the event had not occurred."
    ) { facts in
        !facts.eventOccurred && facts.failure != nil ? Verdict(.flaky) : nil
    }

    static let eventNotReached = Rule(
        "event-not-reached", .notReached,
        when: "The test passed, but never made the request or run into which the event was to be injected."
    ) { facts in
        facts.eventOccurred ? nil : Verdict(.notReached)
    }

    static let webhookWithheld = Rule(
        "webhook-withheld", .withheld,
        when: "A webhook was not sent, because the passing run had not called its host."
    ) { facts in
        facts.hasWithheldWebhook && (facts.failure == nil || facts.lacksWebhook) ? Verdict(.withheld) : nil
    }

    static let testPassed = Rule(
        "test-passed", .passed,
        when: "The test passed under the event."
    ) { facts in
        facts.failure == nil ? Verdict(.passed) : nil
    }

    static let endlessLoop = Rule(
        "endless-loop", .finding, for: [.responseLost, .unavailable, .taskFails, .taskUnfinished, .otherJobs, .quirk],
        when: "The application repeated a request with a final response until the time limit."
    ) { facts in
        guard facts.failure == .timeout, facts.endedInLoop else { return nil }
        return .finding("the application kept repeating one request, although the response was final")
    }

    /// Date variants are excluded, because a test that waits for a fixed date may time out when its start changes. Such
    /// a timeout is judged by whether the test also fails on a neutral date.
    static let timeLimit = Rule(
        "time-limit", .risk, for: Facts.Event.allCases.filter { $0 != .date },
        when: "The rerun reached its time limit twice."
    ) { facts in
        guard facts.failure == .timeout else { return nil }
        return .risk("the application was still waiting at the sweep's time limit; raise that limit above its own")
    }

    static let assertsOnRequestLog = Rule(
        "asserts-on-request-log", .countsRequests,
        for: requestErrors + [.taskUnfinished, .jobGone, .repeatedWebhook, .overlappingWebhooks, .otherJobs, .quirk],
        when: "The test failed right after reading a request log that the event had changed."
    ) { facts in
        facts.failedOnRequestLog ? Verdict(.countsRequests) : nil
    }

    static let rareFault = Rule(
        "rare-fault", .risk, for: [.rareRunFault],
        when: "The test failed under a fault of runs or webhooks that only `--all` tries."
    ) { _ in .risk() }
}
