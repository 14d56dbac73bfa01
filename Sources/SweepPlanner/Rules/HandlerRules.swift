/// Rules for a scheduled run that used up its attempts, although none of them met an injected failure.
extension Rule {
    /// The test stages a failing handler itself.
    static let handlerFailsAnyway = Rule("handler-fails-anyway") { facts in
        facts.handlerFailsAnyway ? Verdict(.passed) : nil
    }

    /// The test has prepared data only for its own dates.
    static let handlerFailsOnNeutralDate = Rule("handler-fails-on-neutral-date", for: [.date], needsControl: true) {
        facts in
        facts.control == .fails ? Verdict(.tiedToDates) : nil
    }

    static let handlerAccident = Rule("handler-accident") { facts in
        facts.lostRun == .accident ? .finding("every attempt ended with a programming error") : nil
    }

    static let handlerRaised = Rule("handler-raised") { facts in
        facts.lostRun == .deliberateError ? .evidentRisk("the handler raised an error, which may be deliberate") : nil
    }

    static let handlerRefused = Rule("handler-refused") { facts in
        guard facts.lostRun == .errorStatus else { return nil }
        return .evidentRisk(
            "the handler may have chosen its status; an exception that reached the test package would show a crash")
    }
}
