import ArgumentParser
import ContractReport
import WireJSON

/// The options of `jobs` that select jobs. A job must match all that are given.
struct JobFilter: ParsableArguments {
    enum Outcome: String, CaseIterable, ExpressibleByArgument { case success, failed, never }
    enum Status: String, CaseIterable, ExpressibleByArgument { case active, inactive, running, retrying }

    @Option(help: "Only jobs whose last run had this outcome.")
    var outcome: Outcome?

    @Option(help: "Only jobs with this status.")
    var status: Status?

    @Option(
        help: ArgumentHelp(
            "Only jobs with all of these words in their data, schedule, time zone or executor's name.",
            valueName: "text"))
    var search: String?

    var isEmpty: Bool { outcome == nil && status == nil && search == nil }

    func matches(_ job: ListedJob) -> Bool { hasOutcome(job) && hasStatus(job) && hasWords(job) }

    private func hasOutcome(_ job: ListedJob) -> Bool {
        switch outcome {
        case nil: true
        case .success: ["success", "retried"].contains(job.last?.state)
        case .failed: job.last?.hasFailed == true
        case .never: job.last == nil
        }
    }

    private func hasStatus(_ job: ListedJob) -> Bool {
        switch status {
        case nil: true
        case .active, .inactive: job.status == status?.rawValue
        case .running: job.isRunning
        case .retrying: job.isRetrying
        }
    }

    private func hasWords(_ job: ListedJob) -> Bool {
        guard let search else { return true }
        let row = job.row
        var texts = [row.id.description, PlainText.oneLine(row.data.raw), row.spec, row.schedule, row.timezone]
        if let executor = row.executorName { texts.append(executor) }
        // Many encoders escape non-ASCII characters, but users type them unescaped, so search that form too.
        if let data = try? JSON.parse(row.data.raw) {
            texts.append(String(decoding: data.serialized(escapingHTML: false), as: UTF8.self))
        }
        let text = texts.joined(separator: " ").lowercased()
        return search.lowercased().split(separator: " ").allSatisfy { text.firstRange(of: $0) != nil }
    }
}
