import MockCore

/// The lines about the quirks that the mock has reproduced. Only those that are likely to fail a test are explained.
extension FailureReport {
    /// The most likely cause is first: the last response, then what has changed a job or a run, and then earlier
    /// responses. Within each group, the newest is first.
    private var suspects: [Quirk] {
        var readTasks: Set<String> = []
        let ofResponses = requests.reversed().map { request in
            let isLastRead = readTasks.insert(request.path).inserted
            return request.row.notes.quirks.filter { quirk in
                switch quirk {
                case .newJobsAreUnlisted: true
                case .taskEventsFirst: isLastRead
                default: request.isRefused && quirk.facts.isReported
                }
            }
        }
        let ofRuns = facts.triggeredQuirks.reversed().filter(\.facts.changesRuns)
        var seen: Set<Quirk> = []
        return ((ofResponses.first ?? []) + ofRuns + ofResponses.joined()).filter { seen.insert($0).inserted }
    }

    var likelyCauses: [String] { section("the mock did as production does:", suspects.map(lines)) }

    var otherQuirks: [String] {
        let explained = suspects
        let others = facts.triggeredQuirks.filter { !explained.contains($0) }
        guard !others.isEmpty else { return [] }
        let names = others.map(\.name).joined(separator: ", ")
        return ["other quirks, which `scheduler0-mock differences` explains: \(names)"]
    }

    private func lines(of quirk: Quirk) -> [String] { ["  \(quirk.explanation)"] + details([quirk.facts.instead]) }
}
