import WireJSON

extension Baseline {
    /// Returns a baseline that accepts the report's violations. It keeps the notes, and the entries that the run has
    /// not checked.
    package func rewritten(with report: Report) -> Baseline {
        var new = self
        new.entries = entries.flatMap { remains(of: $0, after: report) }
        for (cause, finding) in report.acceptableCauses
        where !new.entries.contains(where: { $0.accepts(cause, in: nil) }) {
            let places = Set([cause.place].compactMap(\.self))
            if let index = new.entries.firstIndex(where: { $0.cause == cause.id }) {
                new.entries[index].places.formUnion(places)
            } else {
                // A finding's sentence is about its first cause only.
                let what = cause.id == finding.cause.id ? FindingText(finding, in: report.coverage).sentence : cause.id
                let notes = entries.first { cause.isListed(as: $0.cause) }?.notes ?? [:]
                new.entries.append(Entry(what: what, cause: cause.id, places: places, notes: notes))
            }
        }
        return new
    }

    /// Describes the entries that the run has checked, and whose violations it has not found.
    package func gone(from report: Report) -> [String] {
        let found = report.findings.flatMap(\.causes)
        return entries.filter { entry in
            !found.contains { $0.isListed(as: entry.cause) } && remains(of: entry, after: report).isEmpty
        }.map(\.what)
    }

    /// An entry with the places where its violation has occurred or was not looked for, under today's names.
    private func remains(of entry: Entry, after report: Report) -> [Entry] {
        let occurred = report.acceptableCauses.map(\.cause).filter { cause in
            cause.isListed(as: entry.cause)
                && entry.accepts(cause, in: report.checks.first { $0.fullName == cause.place })
        }
        if entry.places.isEmpty {
            return occurred.isEmpty && report.hasCheckedEverywhere(for: entry.cause) ? [] : [entry]
        }
        var places = [entry.cause: entry.places.filter { !report.hasChecked($0) }]
        for cause in occurred { places[cause.id, default: []].formUnion(cause.place.map { [$0] } ?? entry.places) }
        return places.filter { !$0.value.isEmpty }.map {
            Entry(what: entry.what, cause: $0, places: $1, notes: entry.notes)
        }
    }
}

extension Report {
    fileprivate var acceptableCauses: [(cause: Cause, finding: Finding)] {
        findings.filter { [.violation, .accepted].contains($0.severity) }.flatMap { finding in
            finding.causes.map { ($0, finding) }
        }
    }

    /// Whether the run would have found a violation in this check or operation.
    fileprivate func hasChecked(_ place: String) -> Bool {
        if let row = coverage.rows.first(where: { $0.operationID == place }) {
            // Any scenario can call an operation.
            let isSkipped = checks.contains { $0.operationID == place && $0.progress == .notRun }
            return (isWhole || kind == .har) && !row.seen.isEmpty && !isSkipped
        }
        // A check that has stopped at one violation has not looked for a later one.
        if let check = checks.first(where: { $0.fullName == place }) { return check.progress == .complete }
        let successors = checks.filter { $0.names.contains(place) }
        return !successors.isEmpty && successors.allSatisfy { $0.progress != .notRun }
    }

    /// The cause of a failed expectation begins with its scenario.
    fileprivate func hasCheckedEverywhere(for cause: String) -> Bool {
        isWhole && checks.allSatisfy { !cause.hasPrefix("\($0.scenario): ") || $0.progress == .complete }
    }
}
