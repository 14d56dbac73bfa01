/// Rules for events that last for the whole test: other people's jobs, quirks and dates.
extension Rule {
    // MARK: Other people's jobs

    static let deletedOtherJobs = Rule("deleted-other-jobs", for: [.otherJobs]) { facts in
        facts.failure == nil ? facts.violation.map(Verdict.evidentRisk) : nil
    }

    static let failsWithOneOtherJob = Rule("fails-with-one-other-job", for: [.otherJobs], needsControl: true) { facts in
        guard facts.control == .fails else { return nil }
        return .evidentRisk(facts.violation ?? "the test fails with one such job too, so paging is not the cause")
    }

    static let firstPageOnly = Rule("first-page-only", for: [.otherJobs]) { _ in .finding() }

    // MARK: Quirks

    private static let onlyTheTest = Verdict.evidentRisk("only the test's own calls meet this quirk")

    static let onlyTestMeetsQuirk = Rule("only-test-meets-quirk", for: [.quirk]) { facts in
        facts.quirkReach == .onlyTest ? onlyTheTest : nil
    }

    static let passesWhenTestIsSpared = Rule("passes-when-test-is-spared", for: [.quirk], needsControl: true) { facts in
        facts.control == .passes ? onlyTheTest : nil
    }

    static let quirkMeetsStagedFailure = Rule("quirk-meets-staged-failure", for: [.quirk]) { facts in
        guard facts.quirkReach == .stagedFailures else { return nil }
        return .evidentRisk("the test stages failed runs, and no call of the application meets this quirk")
    }

    static let reliesOnDocumentation = Rule("relies-on-documentation", for: [.quirk]) { _ in .finding() }

    // MARK: Dates

    static let seasonalSpecUnnoticed = Rule("seasonal-spec-unnoticed", for: [.date]) { facts in
        facts.failure == nil || facts.testUsedInvalidDate ? facts.seasonalSpecVerdict : nil
    }

    static let testUsedInvalidDate = Rule("test-used-invalid-date", for: [.date]) { facts in
        facts.testUsedInvalidDate ? Verdict(.tiedToDates) : nil
    }

    static let seasonalSpecInDatedTest = Rule("seasonal-spec-in-dated-test", for: [.date], needsControl: true) {
        facts in
        facts.control == .passes ? nil : facts.seasonalSpecVerdict
    }

    static let failsOnNeutralDate = Rule("fails-on-neutral-date", for: [.date], needsControl: true) { facts in
        facts.control == .fails ? Verdict(.tiedToDates) : nil
    }

    /// The 31 days from 31 January contain two firsts of a month.
    static let periodHasOtherRuns = Rule("period-has-other-runs", for: [.date], needsControl: true) { facts in
        facts.control == .differsOnlyInPeriod ? Verdict(.tiedToDates) : nil
    }

    static let calendarBug = Rule("calendar-bug", for: [.date]) { _ in .finding() }
}

extension Facts {
    fileprivate var seasonalSpecVerdict: Verdict? {
        seasonalSpec.map {
            Verdict(.unnoticed, "the UTC spec is \"\($0.own)\" in this season and \"\($0.other)\" in the other")
        }
    }
}
