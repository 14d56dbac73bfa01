import ArgumentParser
import ContractReport
import WireJSON

/// `run`: runs jobs of a running server now.
struct RunCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Run jobs now and print the receiver's responses.",
        discussion: """
            A job may be paused or completed; its schedule does not change. If one of the IDs is unknown, no job runs. \
            Exits 1 when a run fails.
            """)

    @OptionGroup var target: JobArguments

    func run() throws {
        let (client, paths) = try target.paths(otherwise: "no job was run")
        defer { client.warnOfQuota() }
        try client.forEach(paths, listedAs: target.jobs.count > 1 ? "runs" : nil) { try Self.run($0, client) }
    }

    private static func run(_ path: String, _ client: ControlClient) throws -> SingleResult {
        let result = try Remote.ManualRun(from: client.callAndWait("POST", "\(path)/run"))
        let webhooks = try result.deliveries.map(client.webhook)
        let failed = result.state != "success"
        let outcome = Colour(failed: failed)(failed ? "failed: \(result.reason ?? result.state)" : "succeeded")
        var whole = result.fields
        whole.append("webhooks", .array(webhooks.map(\.json)))
        let details = webhooks.isEmpty ? ["No webhook was sent."] : webhooks.flatMap(Self.lines)
        return SingleResult(
            json: .object(whole), lines: ["Job \(result.jobID) \(outcome)"] + details,
            hasFailed: failed)
    }

    /// The server's advice about these webhooks, without repetitions.
    static func hints(of webhooks: [Remote.Webhook]) -> [String] {
        Set(webhooks.compactMap(\.hint)).sorted().flatMap {
            Terminal.fitted("Hint: \($0).")
        }
    }

    static func lines(_ webhook: Remote.Webhook) -> [String] {
        let url = webhook.url
        let suffix = webhook.faultSuffix + (webhook.remark.map { ", \(Colour.yellow($0))" } ?? "")
        if webhook.isInjected, let name = webhook.fault { return ["Injected by fault \(name); not sent to \(url)"] }
        guard let status = webhook.status, let body = webhook.response?.body else {
            return ["No response from \(url)\(suffix)"]
        }
        return ["\(status) from \(url) in \(webhook.duration)\(suffix)"]
            + (body.isNull ? [] : lines(ofBody: body.stringValue ?? body.prettyPrinted()))
            + hints(of: [webhook])
    }

    private static func lines(ofBody body: String) -> [String] {
        guard let terminal = Terminal.current, let excerpt = BodyExcerpt.lines(of: body, width: terminal.width) else {
            return [PlainText.block(body)]
        }
        return excerpt
            + Terminal.fitted(
                "The body is shortened. To see all of it, pipe the output, pass --json, or open the webhook in the web UI."
            )
    }
}
