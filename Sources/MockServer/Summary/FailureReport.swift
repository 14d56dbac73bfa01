import CivilTime
import ContractReport
import MockCore
import WireJSON

/// A short account of what happened in a failed test's world, limited to what may explain the failure.
///
/// Secrets are masked as they are in the logs.
struct FailureReport {
    static let shortList = 5
    static let longList = 8
    private static let bodyCharacters = 300

    let facts: WorldFacts
    let requests: [MaskedRequest]
    let deliveries: [CompletedDelivery]
    let pending: [PendingDeliveries.Row]
    let failedRuns: [FailedRun]
    let missingPath: [String]
    let lateError: String?
    /// Whether the test has said that its webhooks may fail.
    let acceptsFailedWebhooks: Bool
    /// What the application's clock shows, if the test runner knows.
    let applicationTime: Instant?
    /// How to make the application follow the world's clock, in the test runner's terms.
    let clockAdvice: String

    /// The lines contain users' text, so pass them through `TestSummary.printable` before printing.
    var lines: [String] {
        let parts = [
            missingPath, webhooksThatCount, otherClock, lastRefusal, likelyCauses, quota, ignored, differences,
            otherFailedWebhooks, clock, workers, lastRequests, sampleData, arrivedWebhooks, pendingWebhooks, runs,
            unsentWebhooks, faults, otherQuirks,
        ]
        return parts.flatMap(\.self)
    }

    private var quota: [String] {
        guard let notice = facts.quotaNotice else { return [] }
        return ["quota: \(notice)", "  To lift it, use the setting executionQuota \"unlimited\"."]
    }

    private var workers: [String] { section("workers:", facts.workerNotices.map { ["  \($0)"] }) }

    /// Runs of one job with the same cause share a line, which has the time of the first.
    private var runs: [String] {
        let items = failedRuns.map { run in
            let times = run.count > 1 ? " (\(run.count) times)" : ""
            return ["  \(run.at.rfc3339()) job \(run.job.plainText): \(run.reason)\(times)"]
        }
        return section("runs that failed or were skipped:", items, limit: 2 * Self.longList)
    }

    private var faults: [String] {
        let items = facts.faults.map { fault in
            let applied = fault.applied == 1 ? "once" : "\(fault.applied) times"
            let left = fault.left(at: facts.now).map { ", \($0) left" } ?? ""
            return ["  \(fault.name): applied \(applied)\(left)"]
        }
        return section("faults:", items)
    }

    // MARK: Wording

    /// Lists each distinct item once under the heading. A section without items is left out.
    func section(_ heading: String, _ items: [[String]], limit: Int = FailureReport.longList) -> [String] {
        var seen: Set<[String]> = []
        let distinct = items.filter { seen.insert($0).inserted }
        guard !distinct.isEmpty else { return [] }
        let rest = PlainText.andMore(distinct.count - limit, indent: "  ")
        return [heading] + distinct.prefix(limit).flatMap(\.self) + rest
    }

    func details(_ texts: [String]) -> [String] { texts.filter { !$0.isEmpty }.map { "      \($0)" } }

    /// The start of a response's body on one line, without Scheduler0's envelope or a page's markup.
    static func excerpt(of body: [UInt8], _ mask: ExchangeMask) -> String {
        var text = mask.masked(body: body)
        if text.first(where: { !$0.isWhitespace }) == "<" { text = withoutMarkup(text) }
        let json = (try? JSON.parse(text)) ?? .string(text)
        let message = (json["data"] ?? json).plainText.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return PlainText.short(message, Self.bodyCharacters)
    }

    private static func withoutMarkup(_ page: String) -> String {
        let parts = page.split(separator: "<").map { $0.split(separator: ">", maxSplits: 1) }
        let shown = parts.filter { $0.count == 2 && !$0[0].hasPrefix("style") && !$0[0].hasPrefix("script") }
        return shown.map { $0[1] }.joined(separator: " ")
    }

    func suffix(forFaults names: String?) -> String { names.map { "  (fault \($0))" } ?? "" }
}
