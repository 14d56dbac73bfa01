/// Rules for a scheduled run that failed every attempt, although no failure was injected into any of them.
extension Rule {
    static let handlerFailsAnyway = Rule(
        "handler-fails-anyway", .passed,
        when: "The handler also fails in the passing run, so the test provokes that itself."
    ) { facts in
        facts.handlerFailsAnyway ? Verdict(.passed) : nil
    }

    static let handlerFailsOnNeutralDate = Rule(
        "handler-fails-on-neutral-date", .tiedToDates, for: [.date], needsControl: true,
        when: "The handler also fails on an ordinary date, so the test's data fits only its own dates."
    ) { facts in
        facts.control == .fails ? Verdict(.tiedToDates) : nil
    }

    static let handlerAccident = Rule(
        "handler-accident", .finding,
        when: "Every attempt ended with a programming error and the status 500."
    ) { facts in
        facts.lostRun == .programmingError ? .finding("each ended with a programming error") : nil
    }

    static let handlerRaised = Rule(
        "handler-raised", .risk,
        when: "The handler raised another error, which may be deliberate or come from a fake."
    ) { facts in
        switch facts.lostRun {
        case .otherError(.fromFake)?: .evidentRisk("the error arose in a fake, which may differ from the real thing")
        case .otherError(.originUnknown)?: .evidentRisk("the test package cannot tell whether the error is deliberate")
        case .otherError?: .evidentRisk("the handler raised an error, which may be deliberate")
        default: nil
        }
    }

    static let handlerRefused = Rule(
        "handler-refused", .risk,
        when: "Every attempt got an error status, and the test package saw no exception."
    ) { facts in
        guard facts.lostRun == .errorStatus else { return nil }
        return .evidentRisk(
            "the handler may have chosen its status; an exception that reached the test package would show a crash")
    }
}
