import ArgumentParser
import ContractReport
import OpenAPIContract
import WireJSON

/// `run`: runs one job of a running server now.
struct RunCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Run a job now and print the receiver's response.",
        discussion: "The job may be paused or completed; its schedule does not change. Exits 1 when the run fails.")

    @Argument(help: "The job's ID, as 'scheduler0-mock jobs' lists it.")
    var job: String

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        defer { client.warnOfQuota() }
        let result = try Remote.ManualRun(from: client.callAndWait("POST", "jobs/\(PercentEncoding.segment(job))/run"))
        let webhooks = try result.deliveries.map(client.webhook)
        let failed = result.state != "success"
        let outcome = Colour(failed: failed)(failed ? "failed: \(result.reason ?? result.state)" : "succeeded")
        var whole = result.fields
        whole.append("webhooks", .array(webhooks.map(\.json)))
        client.print(
            .object(whole),
            or: ["Job \(result.jobID) \(outcome)"]
                + (webhooks.isEmpty ? ["No webhook was sent."] : webhooks.flatMap(Self.lines)))
        if let hint = result.hint { client.note("Note: \(hint).") }
        if failed { throw CommandFailure.exit(1) }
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
