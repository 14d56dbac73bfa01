import CivilTime
import Testing

@testable import SweepPlanner

/// Which runs a trial asks for, with a function in place of the test.
@Suite struct TrialTests {
    private static let newYear = Instant(milliseconds: 1_767_225_600_000)
    private static let catalogue = FaultCatalogue(
        [.init(name: "status", operations: ["listJobs"])],
        quirks: ["a", "b", "c", "d"].map { .init(name: $0, summary: "", remedy: "", isReported: false) })

    /// A test that lists its jobs, and then advances over a daily job in UTC.
    private static func run(_ id: String, _ failure: TestFailure.Kind?, days: Int64 = 7) throws -> TestRun {
        var trace = Trace()
        let start = try (id.isEmpty ? nil : Variant(id: id, catalogue).startDate) ?? newYear
        var list = Trace.Request(operation: "listJobs", route: "GET /jobs")
        list.isFaulted = id.hasSuffix(":listJobs")
        list.status = list.isFaulted ? 503 : 200
        trace.calls = [list]
        trace.start = start.milliseconds
        trace.runs = [(start + Span.hours(6)).milliseconds]
        trace.stops = [(start + Span.days(days)).milliseconds]
        trace.isApplied = true
        return TestRun(variant: id, worlds: [trace], failure: failure.map { TestFailure(kind: $0, message: "") })
    }

    /// - Parameter test: Says how a run fails, given its variant and how many runs came before it.
    private func judge(
        _ id: String, earlier: [VariantResult] = [], skip: [String] = [], days: Int64 = 7,
        test: (String, Int) -> TestFailure.Kind?
    ) throws -> (results: [VariantResult], runs: [String]) {
        let variant = try Variant(id: id, Self.catalogue)
        let passing = try Self.run("", nil, days: days)
        var runs: [TestRun] = []
        while true {
            let step = Trial(
                variant, passing: passing, runs: runs, earlier: earlier, skipping: Causes(skip), Self.catalogue
            ).step
            guard let next = step.next else {
                return ([try #require(step.result)] + (step.others ?? []), runs.map(\.variant))
            }
            try #require(runs.count < 50)
            runs.append(try Self.run(next, test(next, runs.count), days: days))
        }
    }

    @Test func aFindingFailsTwiceAndThePlainTestPasses() throws {
        let found = try judge("webhook-twice") { id, _ in id.isEmpty ? nil : .test }
        #expect(found.results.map(\.rule) == ["not-idempotent"])
        #expect(found.runs == ["webhook-twice", "webhook-twice", ""])
        #expect(try judge("webhook-twice") { _, _ in .test }.results.map(\.rule) == ["flaky"])
    }

    @Test(arguments: [("webhook-twice", "flaky"), ("webhook-overlap", "failed-once")])
    func aSingleFailureIsFlakyUnlessTheEventIsARace(_ id: String, _ rule: String) throws {
        #expect(try judge(id) { _, count in count == 0 ? .test : nil }.results.map(\.rule) == [rule])
    }

    @Test(arguments: [(1, "test-passed"), (2, "time-limit")])
    func aTimeoutCountsOnlyIfItRepeats(_ timeouts: Int, _ rule: String) throws {
        let trial = try judge("transient-503:listJobs") { _, count in count < timeouts ? .timeout : nil }
        #expect(trial.results.map(\.rule) == [rule])
        #expect(trial.runs.count == 2)
    }

    @Test func retryAfterIsNotTriedOnACallThatIsNeverRetried() throws {
        let plain = try judge("transient-503:listJobs") { _, _ in .application }
        #expect(plain.results.map(\.rule) == ["error-reported"])
        #expect(try judge("retry-after:listJobs", earlier: plain.results) { _, _ in .application }.runs == [])
    }

    @Test func oneNeutralDateSettlesTheClockChangesOfATestThatNamesItsOwn() throws {
        let first = try judge("month-end@2026-01-31T00:00:00Z") { _, _ in .test }
        #expect(first.runs == ["month-end@2026-01-31T00:00:00Z", "neutral-date@2026-01-17T00:00:00Z"])
        let later = try judge("dst-us-spring@2026-03-05T00:00:00Z", earlier: first.results) { _, _ in .test }
        #expect(later.results.map(\.rule) == ["names-its-dates"])
        #expect(later.runs == [])
        let leapDay = try judge("leap-day@2028-02-29T00:00:00Z", earlier: first.results) { id, _ in
            id.isEmpty ? nil : id.hasPrefix("leap-day") ? .application : .test
        }
        #expect(leapDay.results.map(\.rule) == ["calendar-bug"])
    }

    @Test(arguments: [(["2025-12", "2026-01"], "fails-on-neutral-date"), (["-12-", "-01-"], "calendar-bug")])
    func aFixedOffsetIsAFindingOnlyIfTheTestPassesInTheNextWinter(_ passesIn: [String], _ rule: String) throws {
        let trial = try judge("dst-europe-spring@2026-03-26T00:00:00Z", days: 65) { id, _ in
            id.isEmpty || passesIn.contains { id.contains($0) } ? nil : .test
        }
        #expect(trial.results.map(\.rule) == [rule])
        #expect(!trial.runs.contains("neutral-date@2026-01-01T00:00:00Z"))
    }

    @Test(arguments: [([], ["real-server:b", "real-server:d"]), (["real-server:b"], ["real-server:d"])])
    func eachFailingQuirkIsNamedUnlessItIsSkipped(_ skip: [String], _ causes: [String]) throws {
        let trial = try judge("real-server", skip: skip) { id, _ in
            id == "real-server" || id.contains { "bd".contains($0) } ? .application : nil
        }
        #expect(trial.results.map(\.cause) == causes)
    }

    @Test(arguments: [
        "dependency-fails:Mailer.send", "dependency-fails:send:2", "handler-crashes:transient-503:listJobs:3",
        "handler-crashes:leap-day@2028-02-29T00:00:00Z", "real-server-for-application:a+b", "webhook-late",
        "webhook-twice:expect-2xx",
    ])
    func anIDIsReadAsItIsPrinted(_ id: String) throws { #expect(try Variant(id: id, Self.catalogue).id == id) }

    @Test(arguments: [("127.0.0.1:1", true), ("127.0.0.1:2", false), ("127.0.0.1:3", true), ("shop.invalid", false)])
    func aRerunMayCallOnlyTheHostsOfThePassingRun(_ address: String, _ isAllowed: Bool) {
        #expect(Hosts(called: ["127.0.0.1:1"], known: ["127.0.0.1:1", "127.0.0.1:2"]).allows(address) == isAllowed)
    }

    @Test(arguments: [
        (
            1, "✘ Test bills() recorded an issue at Bills.swift:9:5: Expectation failed: (sent → 2) == 1",
            TestFailure.Kind.command
        ),
        (132, "App/Bills.swift:4: Fatal error: Unexpectedly found nil", .signal),
    ])
    func aSwiftTestsFailureIsQuoted(_ exitCode: Int32, _ line: String, _ kind: TestFailure.Kind) {
        let output = "◇ Test run started.\n\(line)\n" + String(repeating: "another error\n", count: 9)
        let failure = TestFailure(exitCode: exitCode, output: output, passingOutput: "", reported: nil)
        #expect(failure.message.hasPrefix(line))
        #expect(failure.message.hasSuffix("another error\n… (the command under Reproduce prints the rest)"))
        #expect(failure.kind == kind)
    }

    @Test func theSummaryIsWrappedExceptForWhatIsPasted() throws {
        let plan = Plan(try Self.run("", nil), all: false, budget: 200, Self.catalogue)
        var test = SweptTest(name: "test_it", accept: [], plan: plan)
        test.results = try judge("webhook-overlap") { id, _ in id.isEmpty ? nil : .test }.results
        let command = String(repeating: "pytest ", count: 20)
        test.results[0].command = command
        let style = SummaryStyle(acceptOption: "--accept", width: 50)
        let lines = SweepSummary([test], style: style, all: false, Self.catalogue).lines
        #expect(lines.filter { $0.count > 50 } == ["   Reproduce: \(command)"])
    }
}
