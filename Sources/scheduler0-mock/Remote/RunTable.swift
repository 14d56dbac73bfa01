import ContractReport

/// The table and the totals that `advance` prints. On a terminal, a long table is reduced to its failures.
struct RunTable {
    /// The maximum number of failures to list on a terminal. Each takes up to three lines.
    private static let maximumFailures = Terminal.maximumRows / 3

    let result: AdvanceResult
    let client: ControlClient

    var lines: [String] {
        let rows = result.rows
        guard !rows.isEmpty else { return [] }
        return Terminal.current != nil && rows.count > Terminal.maximumRows ? failures : Self.table(rows)
    }

    /// The runs that never began, which the table and the totals leave out.
    var skipped: [String] {
        let shown = result.skipped.prefix(Terminal.current == nil ? .max : Self.maximumFailures)
        let lines = shown.flatMap { Terminal.fitted("Job \($0.jobID): \($0.reason)\($0.countSuffix).") }
        let rest = result.skipped.count - shown.count
        return rest > 0 ? lines + ["And \(rest) more like these; --json lists them."] : lines
    }

    var totals: [String] {
        let response = result.response
        let succeeded = result.succeeded
        let failed = result.failed
        let runs = response.fired + result.continued
        let rest = runs - succeeded - failed - result.retrying
        var parts = [PlainText.count(Int(runs), "run", "runs"), "\(succeeded) succeeded", "\(failed) failed"]
        if result.retrying > 0 { parts.append("\(result.retrying) retrying") }
        // A run has no outcome yet if, for example, a local executor reports it later. Only a terminal gets this part,
        // because scripts may compare the piped line.
        if rest > 0, Terminal.current != nil { parts.append("\(rest) without an outcome") }
        let opening = response.isCutShort ? "The advance was cut short at" : "Advanced to"
        let halves = ["\(opening) \(response.to):", parts.joined(separator: ", ") + "."]
        let line = halves.joined(separator: " ")
        return line.count <= Terminal.current?.width ?? .max ? [line] : halves.flatMap(Terminal.fitted)
    }

    private var failures: [String] {
        let failing = result.rows.filter(\.hasTrouble)
        let others = result.rows.count - failing.count
        guard !failing.isEmpty else { return ["\(others) jobs ran without a failure."] }
        var lines = failing.count > Self.maximumFailures ? tableByReason(failing) : Self.table(failing)
        if others > 0 { lines.append("\(PlainText.count(others, "other job", "other jobs")) ran without a failure.") }
        return lines
    }

    private static func table(_ rows: [AdvanceResult.Row]) -> [String] {
        var table = Table(header: ["ID", "DATA", "RUNS", "OUTCOME"])
        for row in rows {
            table.rows.append([
                Table.Cell(row.id.description), Table.Cell(row.label, isCut: true),
                Table.Cell(String(row.runs)),
                outcome(of: [row]),
            ])
        }
        return table.lines()
    }

    private func tableByReason(_ rows: [AdvanceResult.Row]) -> [String] {
        let groups = Dictionary(grouping: rows) { $0.reason ?? "" }.sorted {
            ($1.value.count, $0.key) < ($0.value.count, $1.key)
        }
        var table = Table(header: ["JOBS", "OUTCOME"])
        for (_, group) in groups.prefix(Self.maximumFailures) {
            let ids = PlainText.list(group.map(\.id.description), limit: 3)
            table.rows.append([Table.Cell(ids), Self.outcome(of: group)])
        }
        let rest = groups.dropFirst(Self.maximumFailures).reduce(0) { $0 + $1.value.count }
        if rest > 0 { table.rows.append([Table.Cell("\(rest) more"), Table.Cell("other reasons", colour: .red)]) }
        return table.lines()
            + Terminal.fitted("\(client.hint("jobs --outcome failed")) lists the jobs whose last run failed.")
    }

    /// Summarises the outcome of rows that all have the same failure reason.
    private static func outcome(of rows: [AdvanceResult.Row]) -> Table.Cell {
        let failed = rows.reduce(0) { $0 + $1.failed }
        let retrying = rows.count(where: \.isRetrying)
        var parts: [String] = []
        if failed > 0 { parts.append("\(failed) failed") }
        if retrying > 0 { parts.append("\(retrying) retrying") }
        guard !parts.isEmpty else {
            return rows[0].finished > 0 ? Table.Cell("success", colour: .green) : Table.Cell("running")
        }
        let reason = rows[0].reason.map { " (\($0))" } ?? ""
        return Table.Cell(parts.joined(separator: ", ") + reason, colour: failed > 0 ? .red : .yellow)
    }
}
