import ContractReport
import MockServer
import Scheduler0MockUserInput
import SweepPlanner

/// The sweep of a command: carries out the runs that the planner asks for.
struct CommandSweep {
    private var runner: SweepRunner
    private let folder: RecordingFolder?
    private let skipped: Causes
    private let passing: SweepRunner.Run
    private let selectors: [TestSelector]
    /// For each variant, the run that applied it to all tests at once. A test that passed there has passed.
    private var together: [Variant: SweepRunner.Run] = [:]
    /// For each test that was rerun, the command that runs it, and that command's output when it passes.
    private var commands: [TestSelector: (words: [String], output: String)] = [:]
    private var reruns = 1

    /// Runs the command twice without a variant.
    init(_ runner: SweepRunner, skipping skipped: Causes, saving folder: RecordingFolder?) throws {
        self.runner = runner
        self.folder = folder
        self.skipped = skipped
        let began = ContinuousClock.now
        passing = try Self.passed(runner.run(), "the command fails without any variant; a sweep needs passing tests")
        let usualLimit = Duration.seconds(10 + ((ContinuousClock.now - began) * 5).components.seconds)
        self.runner.limit = runner.limit ?? usualLimit
        self.runner.hosts = Trace(merging: passing.uses.map(\.trace)).hosts
        let again = try Self.passed(self.runner.run(), "the command is flaky: it passed, then failed on a plain rerun")
        guard !passing.uses.isEmpty, !again.uses.isEmpty else {
            throw CommandFailure.cannotStart(
                "nothing to sweep: the command did not call the server at SCHEDULER0_BASE_URL in every run")
        }
        selectors = TestSelector.all(passing.uses, otherRun: again.uses)
    }

    /// The command's output is hidden, and with it any warning that its test package has printed.
    var warnings: [String] {
        passing.hazards.filter { $0.severity != .accepted }.compactMap(\.namedMessage).map {
            PlainText.oneLine("The passing run has the hazard \($0)")
        } + passing.unlistedHosts.map { "In the passing run, \($0.warning)" }
    }

    private static func passed(_ run: SweepRunner.Run, _ problem: String) throws(CommandFailure) -> SweepRunner.Run {
        if run.exitCode == 0 { return run }
        Standard.error.write(Array(run.output.utf8))
        throw .cannotStart(run.exitCode == nil ? "the command exceeds --timeout without any variant" : problem)
    }

    mutating func results(all: Bool, budget: Int, accept: [String], hasProfileFile: Bool) throws -> [SweptTest] {
        let plans = selectors.map { selector in
            var baseline = view(of: passing, selector, variant: "")
            baseline.hasProfileFile = hasProfileFile
            return (selector: selector, plan: Plan(baseline, all: all, budget: budget, skipping: skipped, .builtIn))
        }
        let total = plans.reduce(0) { $0 + $1.plan.variants.count }
        var tests: [SweptTest] = []
        var number = 0
        for (selector, plan) in plans {
            // A script often touches a world only to reset it, or to see whether the server is up.
            if case .world = selector, !plan.usesMock { continue }
            var test = SweptTest(name: "\(selector)", accept: accept + (announced(selector)?.accept ?? []), plan: plan)
            for id in plan.variants where test.results.last?.outcome != .flaky {
                number += 1
                Standard.error.write("sweep [\(number)/\(total)] \(PlainText.oneLine("\(selector)")): \(id)\n")
                test.results += try judge(Variant(id: id, .builtIn), selector, earlier: test.results)
            }
            (test.reruns, reruns) = (reruns, 0)
            tests.append(test)
        }
        guard plans.contains(where: \.plan.usesMock) else {
            throw CommandFailure.cannotStart("nothing to sweep: the command called only the control API")
        }
        return tests
    }

    private mutating func judge(_ variant: Variant, _ selector: TestSelector, earlier: [VariantResult]) throws
        -> [VariantResult]
    {
        let baseline = view(of: passing, selector, variant: "")
        var runs: [(whole: SweepRunner.Run, ofTest: TestRun)] = []
        var step: Trial.Step
        while true {
            step =
                Trial(
                    variant, passing: baseline, runs: runs.map(\.ofTest), earlier: earlier, skipping: skipped, .builtIn
                ).step
            guard let id = step.next else { break }
            let next = try id.isEmpty ? nil : Variant(id: id, .builtIn)
            let isFirst = runs.isEmpty && next == variant
            let outcome = try (isFirst ? passedTogether(variant, selector) : nil) ?? run(next, selector)
            runs.append((outcome, view(of: outcome, selector, variant: id)))
        }
        return try ([step.result].compactMap(\.self) + (step.others ?? [])).map { found in
            guard let id = found.reproduction, let index = found.run else { return found }
            let run = runs[index].whole
            var result = found
            result.command = reproduction(of: id, selector, timedOut: run.exitCode == nil)
            let worlds = selector.indices(in: run.uses).map { run.uses[$0].world }
            result.recordings = try run.recordings?.recordings.filter { worlds.contains($0.world) }.compactMap {
                try folder?.save($0, as: "\(selector)-\(found.variant)")
            }
            return result
        }
    }

    /// The run that applied the variant to all tests, unless this test may have failed in it.
    private mutating func passedTogether(_ variant: Variant, _ selector: TestSelector) throws -> SweepRunner.Run? {
        guard selectors.count > 1 else { return nil }
        if together[variant] == nil {
            reruns += 1
            let run = try runner.run(variant)
            together[variant] = SweepRunner.Run(uses: run.uses, exitCode: run.exitCode, output: "", recordings: nil)
        }
        guard let all = together[variant] else { return nil }
        let own = selector.indices(in: all.uses).map { all.uses[$0] }
        // A result needs a run of the test alone, for its reproduction and its recording.
        guard !own.contains(where: \.trace.showsProblem) else { return nil }
        let othersFailed = all.uses.contains { $0.hasFailed == true }
        guard all.exitCode == 0 || othersFailed && !own.isEmpty && own.allSatisfy({ $0.hasFailed == false }) else {
            return nil
        }
        return SweepRunner.Run(uses: all.uses, exitCode: 0, output: "", recordings: nil)
    }

    private mutating func run(_ variant: Variant?, _ selector: TestSelector) throws -> SweepRunner.Run {
        if commands[selector] == nil {
            let command = try commandForOneTest(selector)
            commands[selector] = command ?? (runner.command, passing.output)
        }
        reruns += 1
        return try runner.run(variant, in: selector, command: commands[selector]?.words)
    }

    private func announced(_ selector: TestSelector) -> WorldUse.Test? {
        selector.indices(in: passing.uses).first.flatMap { passing.uses[$0].test }
    }

    /// Returns the first command that the test has proposed for running it alone, and under which it passes.
    private mutating func commandForOneTest(_ selector: TestSelector) throws -> (words: [String], output: String)? {
        for words in announced(selector)?.alone(insteadOf: runner.command) ?? [] {
            reruns += 1
            let run = try runner.run(command: words)
            if run.exitCode == 0, !selector.indices(in: run.uses).isEmpty { return (words, run.output) }
        }
        return nil
    }

    /// Extracts the part of one test from a run of the whole command.
    private func view(of run: SweepRunner.Run, _ selector: TestSelector, variant: String) -> TestRun {
        let usualOutput = commands[selector]?.output ?? passing.output
        let worlds = selector.indices(in: run.uses).map { run.uses[$0].trace }
        let reported = worlds.compactMap(\.failure).first
        let failure: TestFailure? =
            switch run.exitCode {
            case 0?: nil
            case let code?:
                TestFailure(exitCode: code, output: run.output, passingOutput: usualOutput, reported: reported)
            case nil: TestFailure(kind: .timeout, message: "the command did not finish in time (see --timeout)")
            }
        var test = TestRun(variant: variant, worlds: worlds, failure: failure)
        let usesOfAPI = passing.uses.count { $0.trace.calls.contains { $0.route != nil } }
        test.mayShareWorld = reported == nil && announced(selector) == nil && usesOfAPI == 1
        return test
    }

    /// This command line, with one variant in place of the options of a whole sweep.
    private func reproduction(of variant: String, _ selector: TestSelector, timedOut: Bool) -> String {
        let dropped = ["--budget", "--accept", "--skip", "--report", "--save"]
        var words = CommandLine.ownArguments(without: dropped).filter { $0 != "--all" }
        if timedOut, let limit = runner.limit, !words.contains(where: { $0.hasPrefix("--timeout") }) {
            words += ["--timeout", "\(limit.components.seconds)s"]
        }
        words += ["--variant", variant]
        switch selector {
        case .named(let name): words.append("--test=\(name)")
        case .world(let world): if selectors.count > 1 { words.append("--world=\(world)") }
        }
        let alone = commands[selector]?.words ?? runner.command
        // `swift test` is kept in the command, because the test binary alone would still run the old code after a fix.
        let skipsBuild = Self.isSwiftTestProgram(alone[0]) && !Self.isSwiftTestProgram(runner.command[0])
        return (words + ["--"] + (skipsBuild ? runner.command : alone)).map(Self.quoted).joined(separator: " ")
    }

    /// The names are those of SwiftPM's native engine and of Swift Build.
    private static func isSwiftTestProgram(_ path: String) -> Bool {
        [".xctest", "-test-runner"].contains(where: path.hasSuffix)
    }

    private static func quoted(_ word: String) -> String {
        let isPlain = word.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_./:@=,+".contains($0)) }
        return isPlain && !word.isEmpty ? word : "'\(word.replacingScalars(["'": "'\\''"]))'"
    }
}
