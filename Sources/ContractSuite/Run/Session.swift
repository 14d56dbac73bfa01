import ContractReport
import Scheduler0Client
import Synchronization

/// One run against a server, for the scenarios or for calibration: connects, does the work, and always cleans up.
struct Session: Sendable {
    let recorder: Recorder
    let options: SuiteOptions
    let progress: @Sendable (Check) -> Void

    /// Calls `work` with the user's client, then deletes every row that was created.
    ///
    /// - Throws: ``CouldNotRun``, which then also lists what is left on the server.
    func run<Value>(
        _ work: (ServerCheck, Scheduler0) async throws(CouldNotRun) -> Value
    ) async throws(CouldNotRun) -> Value {
        let server = ServerCheck(target: recorder.target, recorder: recorder, options: options)
        let lock = RunLock(mark: recorder.runMark)
        func finish() async {
            await cleanUp()
            await MockCopy.leave(recorder, timeout: options.timeout)
            lock.release(hasLeftRows: !leftovers.isEmpty)
        }
        do throws(CouldNotRun) {
            let value = try await work(server, server.client())
            await finish()
            return value
        } catch {
            await finish()
            throw CouldNotRun(([error.description] + aftermath + leftovers).joined(separator: "; "))
        }
    }

    /// Deletes every row that the run has created, unless that has been tried already.
    func cleanUp() async {
        guard !recorder.permissions.hasCleanedUp else { return }
        await RowRemoval(recorder: recorder, timeout: options.timeout).run(searchesLists: true)
        recorder.addRest()
        recorder.state.withLock { $0.permissions.hasCleanedUp = true }
    }

    /// Runs one scenario and removes what it created, so that no scenario depends on another.
    func runScenario<Value>(_ name: String, _ callers: Callers, _ work: (TestContext) async -> Value) async -> Value {
        let first = recorder.state.withLock { $0.created.count }
        let test = TestContext(
            scenario: name, recorder: recorder, callers: callers, cleanup: Cleanup(), options: options,
            progress: progress, random: Mutexed(SeededGenerator(seed: options.seed, for: name)))
        let value = await work(test)
        let left = await test.cleanup.run()
        recorder.state.withLock { $0.notUndone += left }
        await RowRemoval(recorder: recorder, timeout: options.timeout).run(from: first)
        recorder.addRest()
        return value
    }

    /// Reports one skipped check for each scenario, since its checks are known only by running it.
    func skip(_ scenarios: some Sequence<Scenario>, because reason: String) {
        for scenario in scenarios {
            let check = Check(name: "all remaining checks", scenario: scenario.name, outcome: .skipped(reason: reason))
            progress(recorder.add(check, []))
        }
    }

    /// What the run has done to the server, for the verdict.
    var aftermath: [String] {
        recorder.state.withLock { $0.aftermath.remarks(end: $0.end, isMock: $0.permissions.isMock) }
    }

    /// What could not be removed, one line for each kind.
    var leftovers: [String] {
        recorder.state.withLock { $0.created.descriptions(mark: recorder.runMark) + $0.notUndone }
            .map { Suite.leftoverPrefix + $0 }
    }
}
