import Testing

@testable import SweepPlanner

/// From two traces to the facts that the rules read. `Script` explains the notation.
@Suite struct EvidenceTests {
    typealias Flag = KeyPath<Facts, Bool> & Sendable
    typealias Change = @Sendable (inout Trace) -> Void

    /// A passing run, a rerun in which the fact holds, and the nearest reruns in which it does not.
    struct Row: CustomTestStringConvertible {
        let fact: any Flag, variant: String, passing: String, holds: String, not: [String], change: Change

        var testDescription: String { "\(variant): \(holds)" }

        init(
            _ fact: any Flag, _ variant: String, _ passing: String, holds: String, not: String...,
            change: @escaping Change = { _ in }
        ) {
            self.fact = fact
            self.variant = variant
            self.passing = passing
            self.holds = holds
            self.not = not
            self.change = change
        }
    }

    private func facts(_ id: String, _ passing: Trace, _ rerun: Trace, steps: (String?, String?) = ("[]", "[]")) throws
        -> Facts
    {
        Facts(
            try Variant(id: id, Script.catalogue), try Script.run(rerun, id, fails: true, steps: steps.1),
            passing: try Script.run(passing, steps: steps.0), Script.catalogue)
    }

    static let rows: [Row] = [
        Row(
            \.request.leftDuplicate, "response-lost:createJobs", "create", holds: "create! create", not: "create! list",
            "create! create delete"),
        Row(
            \.request.leftDuplicate, "task-fails:createJobs", "create", holds: "create! create create",
            not: "create! create"),
        Row(
            \.request.keptBothResults, "response-lost:createJobs", "create create+2", holds: "create! create",
            not: "create! create+2", "create! jobs create"),
        Row(
            \.request.gaveUp, "outage:listJobs", "list", holds: "list!=503 list=503", not: "list!=503",
            "list!=503 list=503 list"),
        Row(
            \.request.deletedJobFirst, "transient-503:createJobs", "delete create", holds: "delete create!=503",
            not: "delete create!=503 create", "delete jobs create!=503", "delete=404 create!=503"),
        Row(
            \.request.becameRead, "transient-503:createJobs", "create", holds: "create!=302 list", not: "create!=302",
            "create!=302 create list", "create!=302 list create", "create!=503 list", "create!=302 list@test"),
        Row(
            \.request.lookedAtTask, "task-fails:createJobs", "create", holds: "create! jobs task",
            not: "create! task@test"),
        Row(\.request.lookedAtTask, "task-fails:createJobs", "create", holds: "create! list", not: "create! jobs list"),
        Row(\.request.failedItsWebhook, "transient-503:listJobs", "list^", holds: "list!^=503", not: "list!=503") {
            $0.failedWebhooks = 1
        },
        Row(
            \.request.wasLeftOutOfRetry, "transient-503:createJobs", "create^", holds: "create!^=503",
            not: "create!^=503 create^", "create!^"
        ) { ($0.failedWebhooks, $0.webhooks, $0.runs) = (1, 1, [0]) },
        Row(
            \.request.mayFollowFailure, "transient-503:listJobs", "list", holds: "list!=503 list+2",
            not: "list!=503 jobs"
        ) {
            $0.failure = TestFailure(kind: .test, message: "")
            $0.failure?.isNoticedLate = true
        },
        Row(
            \.request.resentSameRows, "response-lost:reportLocalExecutions", "report+1 advance report+2",
            holds: "report!+1 advance report+1+2", not: "report!+1 advance report+2", "report!+1 advance report+3+2",
            "report!+1 report+1+2+3", "report!+1 report+1=400"),
        Row(
            \.request.resentSameRows, "transient-503:reportLocalExecutions", "report+1+2",
            holds: "report!+1+2=503 report+1 report+2", not: "report!+1+2=503 report+1"),
        Row(
            \.endedInLoop, "task-fails:createJobs", "create task", holds: "create! task task task task task",
            not: "create! task task task task", "create! task task task task task jobs"),
        Row(
            \.failedOnRequestLog, "transient-503:createJobs", "create requests", holds: "create!=503 create requests",
            not: "create!=503 requests", "create!=503 create requests jobs"),
        Row(
            \.failedOnRequestLog, "webhook-twice", "list^ requests", holds: "list^ list^ requests",
            not: "list^ requests"),
        Row(\.failedAfterReading, "delivery-fails", "advance", holds: "advance jobs", not: "advance", "advance list"),
        Row(\.hasExtraJob, "response-lost:createJobs", "create", holds: "create! create", not: "create!"),
        Row(\.testUsedInvalidDate, "leap-day@2028-02-29T00:00:00Z", "advance", holds: "advance=400", not: "advance"),
    ]

    @Test(arguments: rows)
    func aFactHoldsOnlyInItsTrace(_ row: Row) throws {
        for rerun in [row.holds] + row.not {
            let facts = try facts(row.variant, Script.trace(row.passing), Script.trace(rerun, row.change))
            #expect(facts[keyPath: row.fact] == (rerun == row.holds), "\(rerun)")
        }
    }

    @Test func aWorkerWithOneIDForAllRunsHasNotResentAnything() throws {
        let traces = ["report+1 advance report+1", "report!+1=503 advance report+1"].map { Script.trace($0) }
        #expect(try !facts("transient-503:reportLocalExecutions", traces[0], traces[1]).request.resentSameRows)
    }

    @Test(arguments: [
        ("'raised': false", "'raised': true", Facts.Signal.error), ("'exitCode': 0", "'exitCode': 2", .error),
        ("'exitCode': 0", "'exitCode': 1, 'uncaught': 'KeyError'", .crash),
        ("'exitCode': 0", "'exitCode': 1, 'uncaught': 'json.decoder.JSONDecodeError'", .crash),
        ("'exitCode': 0", "'exitCode': 1, 'uncaught': 'urllib.error.HTTPError'", .error),
        ("'exitCode': 0", "'exitCode': 1, 'uncaught': 'KeyError'", .crash), ("'status': 200", "'status': 502", .error),
        ("'status': 200", "'status': 404", .notFound), ("'status': 200", "'status': 302", .changed),
        ("'status': 404", "'status': 404", .asUsual), ("'words': [1, 2]", "'words': [1]", .asUsual),
        ("'words': [1, 2]", "'words': [1, 3]", .changed),
        ("'flags': {'': 'object'}", "'flags': {'': 'null'}", .changed),
        ("'flags': {'.errors': 'empty'}", "'flags': {'.errors': 'filled'}", .changed),
        ("'flags': {}", "'flags': {'.rows': 'empty'}", .asUsual),
    ])
    func whatACallReturnsIsComparedWithThePassingRun(_ usual: String, _ now: String, _ signal: Facts.Signal) throws {
        let steps = ("[{'key': 'a', 'calls': 0, \(usual)}]", "[{'key': 'a', 'calls': 1, \(now)}]")
        let facts = try facts("transient-503:listJobs", Script.trace("list"), Script.trace("list!=503"), steps: steps)
        #expect(facts.request.signal == signal)
        #expect(!facts.request.isSignalInferred)
    }

    @Test(arguments: [
        ("create jobs", "create!=503", Facts.Signal.error, Facts.Signal.error),
        ("create jobs", "create!=503 jobs", .asUsual, .asUsual),
        ("create list@test", "create!=503 list@test", .asUsual, .asUsual),
        ("create delete@test", "create!=503 delete@test", .error, .error),
        ("create advance jobs", "create!=503 jobs", .asUsual, .error),
        ("create list", "create!=503 list", .error, .asUsual),
    ])
    func withoutStepsATestThatGoesOnHasNotSeenTheError(
        _ passing: String, _ rerun: String, _ inPytest: Facts.Signal, _ inCommand: Facts.Signal
    ) throws {
        let signals = try ["[]", nil].map { steps in
            try facts("transient-503:createJobs", Script.trace(passing), Script.trace(rerun), steps: (steps, steps))
                .request.signal
        }
        #expect(signals == [inPytest, inCommand])
    }

    @Test(
        arguments: [
            ("list@test", nil, 0, Facts.QuirkReach.onlyTest), ("create list@test", 0, 0, .application),
            ("create list@test", 1, 0, .onlyTest), ("create", nil, 0, .application),
            ("create", nil, 1, .stagedFailures),
            ("create@test list", nil, 0, .onlyTest),
        ] as [(String, Int?, Int, Facts.QuirkReach)])
    func aQuirkReachesWhoeverWasWarnedOfIt(_ script: String, _ warned: Int?, _ failed: Int, _ reach: Facts.QuirkReach)
        throws
    {
        let passing = Script.trace(script) { trace in
            if let warned { trace.calls[warned].quirks = ["quirk"] }
            trace.failedWebhooks = failed
        }
        #expect(try facts("real-server:quirk", passing, passing).quirkReach == reach)
    }

    @Test(arguments: [(2, false), (3, true)])
    func onlyAnAdditionalDeclaredCallIsARepetition(_ count: Int, _ isRepeated: Bool) throws {
        func trace(calls: Int, fails: Bool) -> Trace {
            var run = HandlerRun(isBeforeMidnight: false)
            run.dependencyCalls = (0..<calls).map { .init(name: "send", caller: "a:1", isFaulted: fails && $0 == 0) }
            return Script.trace("advance") { $0.handlerRuns = [run] }
        }
        let facts = try facts("dependency-fails:send", trace(calls: 2, fails: false), trace(calls: count, fails: true))
        #expect(facts.webhook.repeatedDependency == isRepeated)
    }

    @Test(arguments: [("create! jobs", true), ("create! advance", false)])
    func anEarlyWebhookMayComeBeforeTheTestWaits(_ script: String, _ cameBefore: Bool) throws {
        let passing = Script.trace("create jobs advance") { $0.calls[0].createsDueJob = true }
        let rerun = Script.trace(script) { $0.chosenDelivery = .init(retryMax: 1) }
        #expect(try facts("webhook-early:createJobs", passing, rerun).webhook.cameBeforeTestWaited == cameBefore)
    }

    // MARK: Dates

    private func trace(_ spec: String, _ zone: String = "UTC", fired: Int = 0) -> Trace {
        Script.trace("") { ($0.jobs, $0.firedByStop) = ([.init(spec: spec, timezone: zone, next: nil)], [fired]) }
    }

    @Test(arguments: [
        ("0 0 7 * * *", "UTC", true), ("0 0 9 * * *", "UTC", true), ("0 0 6 * * *", "UTC", false),
        ("0 0 8 * * *", "UTC", false), ("0 30 7 * * *", "UTC", false), ("0 0 7 * * *", "Europe/Berlin", false),
    ])
    func aUTCSpecThatMovesByAnHourIsSeasonal(_ spec: String, _ zone: String, _ isSeasonal: Bool) throws {
        var facts = try facts("dst-europe-autumn@2026-10-22T00:00:00Z", trace("0 0 8 * * *", zone), trace(spec, zone))
        #expect(facts.seasonalSpec?.own == (isSeasonal ? spec : nil))
        facts.failure = nil
        let words = "the UTC spec is \"\(spec)\" in this season and \"0 0 8 * * *\" in the other"
        #expect(Rule.precedence.verdict(on: facts) { .passes }?.reason == (isSeasonal ? words : nil))
    }

    @Test(arguments: [
        ("0 0 9 1 * *", 2, true), ("0 0 9 1 * *", 1, false), ("0 0 9 31 * *", 2, false), ("0 0 8 1 * *", 2, false),
    ])
    func aPeriodMayHaveMoreRunsOfAValidSchedule(_ spec: String, _ fired: Int, _ expected: Bool) {
        let neutral = trace("0 0 9 17 * *", fired: 1)
        #expect(trace(spec, fired: fired).differsOnlyInPeriod(from: neutral, at: .monthEnd) == expected)
    }
}
