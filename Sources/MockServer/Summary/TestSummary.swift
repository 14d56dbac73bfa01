import CivilTime
import ContractReport
import MockCore
import WireJSON

/// Handles `GET test/summary`, which returns the report for a failed test and the findings that fail a strict one.
enum TestSummary {
    static func respond(_ context: ServerCall) async -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        let lines = await report(of: world, context.call.parameters, host: context.call.host)
        let accepted = (try? world.test.setUp())?.strictMode.acceptedDifferences ?? []
        let strictMode = StrictMode(rules: [.strict], acceptedDifferences: accepted)
        let failures = strictMode.failures(in: world.reports.own.report).map(\.finding.line)
        return ControlResponse.json(["text": .string(printable(lines)), "strictFailures": printableList(failures)])
    }

    /// The lines of the failure report, not escaped yet. `runner` has `applicationTime` and `clockAdvice`.
    static func report(of world: ServedWorld, _ runner: ControlValues, host: String?) async -> [String] {
        await LongWork.run {
            let facts = await WorldFacts(of: world.actor, host: host)
            let accepted = (try? world.test.setUp())?.strictMode.acceptedDifferences ?? []
            let report = FailureReport(
                facts: facts, requests: world.requests.rows.all.map(MaskedRequest.init),
                deliveries: world.deliveries.rows.all, pending: world.pending.rows, failedRuns: world.failures.rows,
                missingPath: world.reports.missingPath.lines, lateError: world.reports.lateError,
                acceptsFailedWebhooks: accepted.contains(Hazard.webhookFailed.rawValue),
                applicationTime: runner.instant("applicationTime"),
                clockAdvice: runner.text("clockAdvice") ?? FailureReport.usualClockAdvice)
            return report.lines
        }
    }

    static func printableList(_ lines: [String]) -> JSON { .array(lines.map { .string(printable([$0])) }) }

    /// Escapes the lines, so that users' text can neither start a line nor give a command to a terminal or a CI system.
    static func printable(_ lines: [String]) -> String {
        PlainText.printable(lines.map { $0.replacing("\n", with: " ") }.joined(separator: "\n"))
    }
}

extension JSON {
    /// A field as a report shows it: a string without quotes, and nothing for null or a missing field.
    func plainText(_ field: String) -> String { self[field]?.plainText ?? "" }

    var plainText: String { stringValue ?? (isNull ? "" : text) }
}
