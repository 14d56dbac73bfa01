package import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization

extension Suite {
    /// Probes the server for each quirk, with the suite's credentials, pacing and clean-up.
    ///
    /// - Parameter progress: Called after each probe.
    /// - Throws: ``CouldNotRun`` when the server is unreachable, rejects the credentials or stops responding.
    package func calibrate(progress: @escaping @Sendable (Check) -> Void) async throws(CouldNotRun) -> Calibration {
        let session = session(progress)
        var calibration = try await session.run { server, client async throws(CouldNotRun) in
            let isAdmin = try await server.isAdmin(client)
            await session.admit(client)
            if isAdmin { try await QuietWait.run(as: client, session) }
            let callers = try await Self.probingCallers(session, client, isAdmin: isAdmin)
            try await session.catchUpWithQueue(callers)
            if let reason = session.recorder.report.outage { throw CouldNotRun("\(client.baseURL): \(reason)") }
            var calibration = await session.probe(Probe.all, callers, stopsAtOutage: true, progress: progress)
            calibration.incompleteness = session.whyNoJobWasProbed(calibration)
            for account in callers.accounts?.made ?? [] where session.recorder.mockCopy == nil {
                calibration.notes.append(
                    "created account \(account); accounts cannot be deleted, so later runs reuse it")
            }
            if Task.isCancelled { throw CouldNotRun("interrupted") }
            if let reason = session.recorder.end ?? calibration.outage {
                throw CouldNotRun("\(client.baseURL): \(reason)")
            }
            return calibration
        }
        calibration.notes += session.leftovers
        return calibration
    }

    /// On a test cluster the operator works in the suite's own account. A key stays in its account, as the real server requires.
    private static func probingCallers(
        _ session: Session, _ client: Scheduler0, isAdmin: Bool
    ) async throws(CouldNotRun) -> Callers {
        let (recorder, mayHarm) = (session.recorder, session.options.mayHarm)
        var target = recorder.target
        if target.operatorLogin == nil { target.staysInAccount = true }
        let setup = AccountSetup(target: target, recorder: recorder, options: session.options, isCalibration: true)
        do {
            let (accounts, id) = try await setup.homeAccount(client, usesUpQuotas: false, tokens: mayHarm ? 10 : 0)
            let client = client.authenticated(by: client.authentication, account: id)
            if id == 1 {
                _ = try? await client.getAccount(id)
                guard recorder.state.withLock({ $0.routes.contains("getAccount") }) else {
                    throw CouldNotRun(
                        "account 1 is the System account, which skips validation and cannot delete projects: "
                            + "use another --account-id")
                }
            }
            // A row is deleted only after it has been read, so a key that may only write needs another that reads.
            if !isAdmin, await setup.lackingScopes(client).intersection([.read, .write]) == [.read] {
                _ = try await Caller.made(by: client, in: id, [.read], recorder)
            }
            return Callers(
                home: Caller(account: id, client: client, key: "", secret: "", credentialID: 0), other: nil,
                admin: isAdmin ? client : nil, login: target.operatorLogin, scoped: [:], accounts: accounts)
        } catch {
            let reason = recorder.end ?? "cannot set up an account (\(error)): give --account-id"
            throw error as? CouldNotRun ?? CouldNotRun("\(client.baseURL): \(reason)")
        }
    }
}

extension Session {
    /// The probe of `executor-required` stands for all that need a job, since it needs nothing else.
    fileprivate func whyNoJobWasProbed(_ calibration: Calibration) -> String? {
        guard !recorder.state.withLock({ $0.routes.hasServed("createJobs") }) else { return nil }
        let objection = recorder.permissions.objection(to: .testCluster(.job))
        return "no job was created (\(objection ?? calibration.result(for: "executor-required").reason))"
    }

    /// Runs the probes as one scenario.
    ///
    /// - Parameter stopsAtOutage: After an undecided probe, check with a write that the server still works.
    func probe(
        _ probes: [Probe], _ callers: Callers, stopsAtOutage: Bool = false, progress: (Check) -> Void = { _ in }
    ) async -> Calibration {
        await runScenario("calibration", callers) { test in
            var calibration = Calibration()
            let prober = Prober(test)
            // Outages are not checked once the connection-closing probes begin, because those probes can make a gateway
            // take the server out of service.
            let watched = probes.map(\.quirk).prefix { $0 != Probe.closedConnections.first?.quirk }
            for probe in probes where !Task.isCancelled && recorder.end == nil && calibration.outage == nil {
                let result = await probe.result(with: prober)
                calibration.results[probe.quirk] = result
                if stopsAtOutage, let obstacle = prober.obstacle {
                    calibration.outage = obstacle
                } else if stopsAtOutage, watched.contains(probe.quirk),
                    [.unrecognized, .notProbed].contains(result.outcome)
                {
                    calibration.outage = await prober.outage()
                }
                progress(Check(name: probe.quirk, scenario: test.scenario, outcome: .passed))
            }
            calibration.settleAPILevel(promptLevel: prober.promptLevel)
            return calibration
        }
    }
}

extension Calibration {
    /// API level 1.2 implies the behaviour of one quirk. If that is absent, the level is 1.0; otherwise only the
    /// response to a prompt tells the levels apart.
    fileprivate mutating func settleAPILevel(promptLevel: String?) {
        let implied = "plaintext-secret-only"
        apiLevel = results[implied]?.outcome == .absent ? "1.0" : promptLevel
        guard apiLevel != "1.0", let result = results[implied], result.outcome == .present else { return }
        results[implied] = Result(.presentOrNewerAPI, "\(result.reason), but API level 1.2 does the same")
    }
}
