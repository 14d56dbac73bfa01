import ContractReport
import Scheduler0API

/// Decides whether a run has missed its main subject: it should have checked jobs, and could not.
struct JobGap {
    let report: Report
    let routes: MissingRoutes
    let permissions: Permissions

    /// The gap, with its reasons and their remedies. It is nil if these scenarios need no job, or have had one.
    func description(for scenarios: [Scenario]) -> String? {
        let names = Set(scenarios.filter(Scenarios.needsJobs).map(\.name))
        guard !names.isEmpty, !report.hasEndedEarly, !permissions.leavesJobsOut else { return nil }
        let skipped = report.checks.compactMap { check -> String? in
            guard names.contains(check.scenario), case .skipped(let reason) = check.outcome else { return nil }
            return reason
        }
        if routes.hasServed("createJobs") || routes.hasServed("scheduleFromPrompt") {
            let unread = SkipReason.noScope(.read)
            return skipped.contains(unread) ? "no job was read back (\(unread))" : nil
        }
        // The user learns of all that is in the way, and not of one thing in each run.
        let obstacles =
            [SkipReason.systemProject, SkipReason.noScope(.write)].filter(skipped.contains)
            + [permissions.objection(to: .testCluster(.job))].compactMap {
                $0.map { "pass --no-jobs for a verdict on the rest, because \($0)" }
            }
        let reasons = obstacles.isEmpty ? Array(skipped.prefix(1)) : obstacles
        return "no job was created" + (reasons.isEmpty ? "" : " (\(reasons.joined(separator: "; ")))")
    }

    /// What `--no-jobs` has kept from the run, or nil if that is nothing.
    var leftOut: String? {
        let scenarios = report.checks.filter { $0.outcome == .skipped(reason: SkipReason.jobsLeftOut) }.map(\.scenario)
        guard !scenarios.isEmpty else { return nil }
        return "left out by --no-jobs: what needs a job in \(Set(scenarios).sorted().joined(separator: ", "))"
    }
}
