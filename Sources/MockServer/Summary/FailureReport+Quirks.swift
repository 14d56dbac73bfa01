import MockCore

/// The lines about the quirks that the mock has reproduced. Only those that are likely to fail a test are explained.
extension FailureReport {
    /// The quirks of lost runs, of refusals, of a list that lacked a job, and of a task that was last read without its
    /// output.
    private var suspects: [Quirk] {
        var found = facts.triggeredQuirks.filter(\.losesRuns)
        var readTasks: Set<String> = []
        for request in requests.reversed() {
            for quirk in request.row.notes.quirks where !found.contains(quirk) {
                let isSuspect =
                    switch quirk {
                    case .newJobsAreUnlisted: true
                    case .taskEventsFirst: !readTasks.contains(request.path)
                    default: request.isRefused && quirk.facts.isReported
                    }
                if isSuspect { found.append(quirk) }
            }
            readTasks.insert(request.path)
        }
        return found
    }

    private var quirksOfLastResponse: [Quirk] { requests.last?.row.notes.quirks ?? [] }

    var likelyCauses: [String] { section("the mock did as production does:", suspects.map(lines)) }

    var lastQuirks: [String] {
        let explained = suspects
        let quirks = quirksOfLastResponse.filter { !explained.contains($0) }
        // Unset dates are in most responses, so they are the least likely cause.
        let dates = quirks.filter { $0 == .zeroDates || $0 == .lastExecutionUnset }
        let others = quirks.reversed().filter { !dates.contains($0) }
        return section("in its last response, the mock did as the real server does:", (others + dates).map(lines))
    }

    var otherQuirks: [String] {
        let explained = suspects + quirksOfLastResponse
        let others = facts.triggeredQuirks.filter { !explained.contains($0) }.sorted { $0.consequence < $1.consequence }
        guard !others.isEmpty else { return [] }
        let names = others.map(\.name).joined(separator: ", ")
        return ["other quirks, which `scheduler0-mock differences` explains: \(names)"]
    }

    private func lines(of quirk: Quirk) -> [String] { ["  \(quirk.explanation)"] + details([quirk.facts.instead]) }
}
