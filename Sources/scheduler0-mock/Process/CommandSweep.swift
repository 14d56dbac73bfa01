import MockServer
import SweepPlanner
import UserInput

/// The sweep of a command: carries out the runs that the planner asks for.
struct CommandSweep {
    private var runner: SweepRunner
    private let folder: RecordingFolder?
    private let passing: SweepRunner.Run
    private let selectors: [WorldSelector]
    /// For each variant, the run that applied it to all tests at once. If that passed, it has passed for each.
    private var together: [Variant: SweepRunner.Run] = [:]

    /// Runs the command twice without a variant.
    init(_ runner: SweepRunner, saving folder: RecordingFolder?) throws {
        self.runner = runner
        self.folder = folder
        let began = ContinuousClock.now
        passing = try Self.passed(runner.run(), "the command fails without any variant; a sweep needs passing tests")
        self.runner.limit = runner.limit ?? .seconds(10) + (ContinuousClock.now - began) * 5
        let again = try Self.passed(self.runner.run(), "the command is flaky: it passed, then failed on a plain rerun")
        guard !passing.tests.isEmpty, !again.tests.isEmpty else {
            throw CommandFailure.cannotStart(
                "nothing to sweep: the command did not call the server at SCHEDULER0_BASE_URL in every run")
        }
        selectors = WorldSelector.all(passing.worlds, otherRun: again.worlds)
    }

    private static func passed(_ run: SweepRunner.Run, _ problem: String) throws(CommandFailure) -> SweepRunner.Run {
        if run.exitCode == 0 { return run }
        Standard.error.write(Array(run.output.utf8))
        throw .cannotStart(run.exitCode == nil ? "the command exceeds --timeout without any variant" : problem)
    }

    mutating func results(all: Bool, budget: Int, accept: [String]) throws -> [SweptTest] {
        let plans = selectors.map { ($0, Plan(view(of: passing, $0, variant: ""), all: all, budget: budget, .builtIn)) }
        let total = plans.reduce(0) { $0 + $1.1.variants.count }
        var tests: [SweptTest] = []
        var number = 0
        for (selector, plan) in plans where !plan.variants.isEmpty || !plan.skipped.isEmpty {
            var test = SweptTest(name: "world \(selector)", accept: accept, skipped: plan.skipped)
            for id in plan.variants where test.results.last?.outcome != .flaky {
                number += 1
                Standard.error.write("sweep [\(number)/\(total)] \(selector): \(id)\n")
                if let result = try judge(Variant(id: id, .builtIn), selector) { test.results.append(result) }
            }
            tests.append(test)
        }
        return tests
    }

    private mutating func judge(_ variant: Variant, _ selector: WorldSelector) throws -> VariantResult? {
        let baseline = view(of: passing, selector, variant: "")
        var runs: [TestRun] = []
        var failed: SweepRunner.Run?
        var step = Trial(variant, passing: baseline, runs: runs, .builtIn).step
        while let id = step.next {
            let outcome = try run(id, selector, isRepeat: runs.contains { $0.variant == id })
            if id == variant.id { failed = outcome }
            runs.append(view(of: outcome, selector, variant: id))
            step = Trial(variant, passing: baseline, runs: runs, .builtIn).step
        }
        guard var result = step.result, result.outcome == .finding, let failed else { return step.result }
        result.command = reproduction(of: variant, selector, timedOut: failed.exitCode == nil)
        let world = selector.index(in: failed.worlds).map { failed.worlds[$0] }
        result.recordings = try failed.recordings?.recordings.filter { $0.world == world }.compactMap {
            try folder?.save($0, as: "\(selector)-\(variant.id)")
        }
        return result
    }

    private mutating func run(_ id: String, _ selector: WorldSelector, isRepeat: Bool) throws -> SweepRunner.Run {
        guard !id.isEmpty else { return try runner.run() }
        let variant = try Variant(id: id, .builtIn)
        if selectors.count > 1, !isRepeat {
            let all = try together[variant] ?? runner.run(variant)
            together[variant] = SweepRunner.Run(tests: all.tests, exitCode: all.exitCode, output: "", recordings: nil)
            if all.exitCode == 0 { return all }
        }
        return try runner.run(variant, in: selector)
    }

    /// A run of the command as a run of one of its tests.
    private func view(of run: SweepRunner.Run, _ selector: WorldSelector, variant: String) -> TestRun {
        let failure: TestFailure? =
            switch run.exitCode {
            case 0?: nil
            case let code?: TestFailure(exitCode: code, output: run.output, passingOutput: passing.output)
            case nil: TestFailure(kind: .timeout, message: "the command did not finish in time (see --timeout)")
            }
        let worlds = selector.index(in: run.worlds).map { [run.tests[$0].trace] } ?? []
        return TestRun(variant: variant, worlds: worlds, failure: failure)
    }

    /// This command line, with one variant in place of the options of a whole sweep.
    private func reproduction(of variant: Variant, _ selector: WorldSelector, timedOut: Bool) -> String {
        let dropped = ["--budget", "--accept", "--report", "--save"]
        var words = CommandLine.ownArguments(without: dropped).filter { $0 != "--all" }
        if timedOut, let limit = runner.limit, !words.contains(where: { $0.hasPrefix("--timeout") }) {
            words += ["--timeout", "\(limit.components.seconds)s"]
        }
        words += ["--variant", variant.id] + (selectors.count > 1 ? ["--world=\(selector)"] : [])
        return (words + ["--"] + runner.command).map(Self.quoted).joined(separator: " ")
    }

    private static func quoted(_ word: String) -> String {
        let isPlain = word.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_./:@=,+".contains($0)) }
        return isPlain && !word.isEmpty ? word : "'\(word.replacingScalars(["'": "'\\''"]))'"
    }
}
