import ContractReport
import Scheduler0Client
import Synchronization
import WireJSON

extension Session {
    /// Runs the scenarios, the clean-up and the scenarios' finales, and returns whether it has reached the end.
    func run(_ scenarios: [Scenario], _ callers: Callers) async throws(CouldNotRun) -> Bool {
        var quirks = ExpectedQuirks(options, ofMock: recorder.state.withLock { $0.mocksQuirks })
        defer { recorder.change { [quirks] in $0.notes += quirks.notes(on: $0) } }
        // The probes wait for tasks and the log, so a cache must be known before them.
        let probedBefore = scenarios.firstIndex { $0.name != FreshnessScenario.scenario.name }
        for (index, scenario) in scenarios.enumerated() {
            options.announce("scenario \(index + 1) of \(scenarios.count): \(scenario.name)")
            if index == probedBefore {
                if scenarios.contains(where: Scenarios.createsJobs) { try await catchUpWithQueue(callers) }
                await quirks.verify(for: scenarios, self, callers)
            }
            guard await run(scenario.run, of: scenario, callers) else {
                skip(scenarios[index...], because: "the run ended early")
                return false
            }
        }
        await cleanUp()
        // No seed changes this order, in which `cluster` is the last.
        for scenario in Scenarios.all where options.selects(scenario.name) {
            if let finale = scenario.finale, await !run(finale, of: scenario, callers) { return false }
        }
        return recorder.end == nil
    }

    private func run(_ checks: Scenario.Checks, of scenario: Scenario, _ callers: Callers) async -> Bool {
        let before = faultCount
        let isComplete = await runScenario(scenario.name, callers) { test in
            let isComplete = (try? await checks(test)) != nil
            if !isComplete { recorder.state.withLock { $0.notUndone += test.cleanup.remainsOfStop } }
            return isComplete
        }
        let isWatched = recorder.end == nil && !Task.isCancelled && !recorder.permissions.hasCleanedUp
        if isWatched, faultCount > before, let reason = await outage(callers) {
            recorder.state.withLock { $0.end = $0.end ?? reason }
        }
        return isComplete
    }

    private var faultCount: Int {
        recorder.state.withLock {
            $0.report.faultCounts[.violation, default: 0] + $0.report.faultCounts[.accepted, default: 0]
        }
    }

    /// Repeats a request that worked in the set-up. If it fails now, the scenario has met an outage, and not a fault
    /// of the operations that it checks.
    private func outage(_ callers: Callers) async -> String? {
        let client = callers.admin ?? callers.home.client
        var request = TransportRequest(
            method: "GET", url: "\(client.baseURL)/api/v1/healthcheck",
            headers: RawCaller.client(client).headers + [HeaderField("Content-Type", "application/json")])
        if !callers.scoped.isEmpty {
            let credential: JSON = ["createdBy": .string(recorder.author), "scopes": ["read"], "expiresInSeconds": 300]
            request.method = "POST"
            request.url = "\(client.baseURL)/api/v1/credentials"
            request.body = credential.serialized()
        }
        var status: Int?
        var isGateway = false
        for _ in 1...2 {
            let response = try? await RawResponse(recorder.unrecorded(request, timeout: options.timeout))
            if let secret = response?.data["plaintextSecret"]?.stringValue {
                recorder.keepSecret(secret, "the secret of a credential, shown again")
            }
            status = response?.status
            isGateway = recorder.last.flatMap { GatewayFault($0.exchange) } == .ownPage(status: 200)
            if (200..<300).contains(status ?? 0) && !isGateway || Task.isCancelled { return nil }
        }
        guard let status else { return Pace.silence }
        return "\(isGateway ? "a gateway" : "the server") now returns \(status) for a request that worked at the start"
    }
}
