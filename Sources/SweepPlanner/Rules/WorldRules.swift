/// Rules for events that last for the whole test: other people's jobs, quirks and dates.
extension Rule {
    // MARK: Other people's jobs

    static let deletedOtherJobs = Rule(
        "deleted-other-jobs", .risk, for: [.otherJobs],
        when: "The test passed, but the application deleted jobs that it had not created."
    ) { facts in
        facts.failure == nil ? facts.violation.map(Verdict.evidentRisk) : nil
    }

    static let failsWithOneOtherJob = Rule(
        "fails-with-one-other-job", .risk, for: [.otherJobs], needsControl: true, reads: [.callers],
        when: "The test also fails with a single job of someone else, so the sweep cannot judge its paging."
    ) { facts in
        guard facts.control == .fails else { return nil }
        let reason =
            "the test fails with one such job too, so paging was not checked; "
            + "the recipe \"Paging\" in docs/reference/sdk.md checks it with the fault other-jobs"
        return .evidentRisk(facts.violation ?? reason)
    }

    static let firstPageOnly = Rule(
        "first-page-only", .finding, for: [.otherJobs],
        when: "The test fails with more than a page of other people's rows, and passes with one row."
    ) { _ in
        .finding("the application missed its own rows")
    }

    // MARK: Quirks

    private static let onlyTheTest = Verdict.evidentRisk("only the test's own calls meet this quirk")

    static let onlyTestMeetsQuirk = Rule(
        "only-test-meets-quirk", .risk, for: [.quirk], reads: [.callers],
        when: "Only the test's own calls encounter the quirk."
    ) { facts in
        facts.quirkReach == .onlyTest ? onlyTheTest : nil
    }

    static let passesWhenTestIsSpared = Rule(
        "passes-when-test-is-spared", .risk, for: [.quirk], needsControl: true,
        when: "The test passes when the quirk applies only to the application's calls."
    ) { facts in
        facts.control == .passes ? onlyTheTest : nil
    }

    static let quirkMeetsStagedFailure = Rule(
        "quirk-meets-staged-failure", .risk, for: [.quirk],
        when: "The test makes runs fail on purpose, and the quirk changes only those runs."
    ) { facts in
        guard facts.quirkReach == .stagedFailures else { return nil }
        return .evidentRisk("the test stages failed runs, and no call of the application meets this quirk")
    }

    static let reliesOnDocumentation = Rule(
        "relies-on-documentation", .finding, for: [.quirk],
        when: "The application fails where the real server departs from its documentation."
    ) { _ in .finding() }

    // MARK: Dates

    static let seasonalSpecUnnoticed = Rule(
        "seasonal-spec-unnoticed", .unnoticed, for: [.date],
        when: "The hour of a UTC spec depends on the season, and no assertion notices."
    ) { facts in
        facts.failure == nil || facts.testUsedInvalidDate ? facts.seasonalSpecVerdict : nil
    }

    static let testUsedInvalidDate = Rule(
        "test-used-invalid-date", .tiedToDates, for: [.date], reads: [.errorOrigin],
        when: "The test itself computed a date that does not exist, or moved the clock to one in the past."
    ) { facts in
        facts.testUsedInvalidDate ? Verdict(.tiedToDates) : nil
    }

    static let seasonalSpecInDatedTest = Rule(
        "seasonal-spec-in-dated-test", .unnoticed, for: [.date], needsControl: true,
        when: "The hour of a UTC spec depends on the season, in a test that has fixed dates."
    ) { facts in
        facts.control == .passes ? nil : facts.seasonalSpecVerdict
    }

    static let failsOnNeutralDate = Rule(
        "fails-on-neutral-date", .tiedToDates, for: [.date], needsControl: true,
        when: "The test also fails on a nearby ordinary date."
    ) { facts in
        facts.control == .fails ? Verdict(.tiedToDates) : nil
    }

    /// For example, a correct job for the first of each month runs twice in the 31 days from 31 January.
    static let periodHasOtherRuns = Rule(
        "period-has-other-runs", .tiedToDates, for: [.date], needsControl: true,
        when: "The schedules are the same, and the test's period only contains another number of runs."
    ) { facts in
        facts.control == .differsOnlyInPeriod ? Verdict(.tiedToDates) : nil
    }

    static let calendarBug = Rule(
        "calendar-bug", .finding, for: [.date],
        when: "The test fails on a special date, and not on a nearby ordinary one."
    ) { _ in
        .finding("it does not fail in this way on an ordinary date")
    }
}

extension Facts {
    fileprivate var seasonalSpecVerdict: Verdict? {
        seasonalSpec.map {
            Verdict(.unnoticed, "the UTC spec is \"\($0.own)\" in this season and \"\($0.other)\" in the other")
        }
    }
}
