import Testing

@testable import SweepPlanner

/// What a plan keeps within its budget, and what the summary says.
@Suite struct SummaryTests {
    private func plan(_ trace: Trace, all: Bool = false, budget: Int = 200) throws -> Plan {
        Plan(try Script.run(trace), all: all, budget: budget, Script.catalogue)
    }

    /// Sweeps a test under one variant, whose reruns all have the same trace.
    private func swept(_ name: String, _ id: String, _ passing: Trace, _ rerun: Trace, fails: Bool = true) throws
        -> SweptTest
    {
        let plain = try Script.run(passing)
        let run = try Script.run(rerun, id, fails: fails)
        let step = Trial(
            try Variant(id: id, Script.catalogue), passing: plain, runs: [run, run, plain], Script.catalogue
        ).step
        var test = SweptTest(name: name, accept: [], plan: try plan(passing))
        test.results = [try #require(step.result)] + (step.others ?? [])
        test.results[0].command = "run \(name)"
        return test
    }

    private func lines(_ tests: [SweptTest], isVerbose: Bool = false) -> [String] {
        let style = SummaryStyle(acceptOption: "--accept", isVerbose: isVerbose)
        return SweepSummary(tests, style: style, all: false, Script.catalogue).lines
    }

    @Test func aCauseHasOneCommandAndNamesItsOtherTests() throws {
        let tests = try [("a", 1), ("b", 1), ("c", 7)].map { name, line in
            try swept(
                name, "transient-503:listJobs", Script.trace("list jobs"), Script.trace("list!=503@x.py:\(line) jobs"))
        }
        let text = lines(tests)
        #expect(text[0].hasPrefix("1. GET /jobs returned 503 once: the application did not report the error"))
        #expect(text.filter { $0.contains("Reproduce:") } == ["   Reproduce: run a"])
        #expect(text.contains(["   Also in:   b", "              c (x.py:7)"]))
        #expect(lines(tests, isVerbose: true).count { $0.contains("Reproduce:") } == 3)
    }

    @Test(arguments: [
        ("delete", "builtins.LookupError", true), ("delete", "builtins.FileExistsError", false),
        ("list", "builtins.LookupError", false),
    ])
    func onlyAMissingRecordIsToBeAcknowledged(_ call: String, _ type: String, _ isAdvised: Bool) throws {
        let frames: [RaisedError.Frame] = [.init(file: "a.py", line: 29), .init(file: "a.py", line: 26)]
        let error = RaisedError(message: "", types: [type], frames: frames, origin: .operation)
        var run = HandlerRun(isBeforeMidnight: false)
        (run.attempts, run.isExhausted, run.errors) = (1, true, [TestFailure(ofHandler: error, hasStatus500: true)])
        let rerun = Script.trace("\(call)!=503") { $0.handlerRuns = [run] }
        let test = try swept("a", "transient-503:\(rerun.calls[0].operation)", Script.trace(call), rerun, fails: false)
        #expect(test.results.last?.remedy?.contains("2xx") == isAdvised)
        #expect(test.results.last?.handler == "a.py:29 via a.py:26")
    }

    @Test(arguments: [
        ("deleteJob", "returns 204)"), ("deleteExecutor", "or 400"), ("deleteCredential", "or 400"),
        ("deleteProject", "(404)"),
    ])
    func aRetriedDeleteHasTheStatusOfItsOperation(_ operation: String, _ words: String) {
        let variant = Variant.request(event: Variant.responseLost, operation: operation, number: 1)
        #expect(variant.remedy(route: "DELETE /", Script.catalogue).contains(words))
    }

    @Test func aBudgetReachesEveryKindBeforeItRepeatsOne() throws {
        let trace = Script.trace("create task list update delete report") { $0.firedByStop = [30] }
        let (whole, cut) = (try plan(trace, all: true), try plan(trace, all: true, budget: 14))
        let kinds = try [whole, cut].map { Set(try $0.variants.map { try Variant(id: $0, Script.catalogue).kind }) }
        #expect(kinds[0] == kinds[1] && cut.variants.count == 14)
        #expect(whole.cutKinds == [])
        let text = lines([SweptTest(name: "a", accept: [], plan: cut)])
        #expect(text.contains { $0.hasPrefix("  The budget cut variants of daylight-saving, missed-run, ") })
    }

    @Test func theVerboseSummaryNamesTheTestsThatWereSkipped() throws {
        var test = SweptTest(name: "dated", accept: [], plan: try plan(Script.trace("list")))
        test.results = [VariantResult(.test(.otherJobs), TrialRule.namesItsDates.verdict)]
        let expected = ["  1 variant: the test is tied to its dates (compared with neutral dates)", "    dated"]
        #expect(lines([test], isVerbose: true).contains(expected))
    }

    @Test(arguments: [(true, "the webhooks go to a URL"), (false, "no handler reached")])
    func anUnreachedDeclarationHasItsReason(_ hasURL: Bool, _ words: String) throws {
        let trace = Script.trace("list") { ($0.dependencies, $0.hasURLTarget) = (["send"], hasURL) }
        let titles = lines([SweptTest(name: "a", accept: [], plan: try plan(trace))]).filter {
            $0.hasPrefix("Declared")
        }
        #expect(titles.map { $0.contains(words) } == [true])
    }

    @Test func aLineThatReplacesAJobIsSweptAlthoughItHasCreatedOneBefore() throws {
        let variants = try plan(Script.trace("create@a:1 create@a:1 delete@a:2 create@a:1")).variants
        #expect(
            variants.filter { $0.hasPrefix("transient-503:create") } == [
                "transient-503:createJobs", "transient-503:createJobs:3",
            ])
    }
}
