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
        let result = try client.callAndWait("POST", "jobs/\(PercentEncoding.segment(job))/run")
        let webhooks = try result.rows("deliveries").map { try client.call("GET", "deliveries/\($0.text)") }
        let failed = result["state"] != "success"
        let outcome = Colour(failed: failed)(failed ? "failed: \(result.shown("reason"))" : "succeeded")
        var whole = result.objectValue ?? [:]
        whole.append("webhooks", .array(webhooks))
        client.print(
            .object(whole),
            or: ["Job \(result.shown("jobId")) \(outcome)"]
                + (webhooks.isEmpty ? ["No webhook was sent."] : webhooks.flatMap(Self.lines)))
        if failed { throw CommandFailure.exit(1) }
    }

    /// The server's advice about these webhooks, without repetitions.
    static func hints(of webhooks: [JSON]) -> [String] {
        Set(webhooks.map { $0.shown("hint") }).filter { !$0.isEmpty }.sorted().flatMap {
            Terminal.fitted("Hint: \($0).")
        }
    }

    static func lines(_ webhook: JSON) -> [String] {
        let url = webhook.shown("url")
        let fault = webhook.faultSuffix
        if webhook["injected"] == true { return ["Injected by fault \(webhook.shown("fault")); not sent to \(url)"] }
        guard let body = webhook["answer"]?["body"] else { return ["No response from \(url)\(fault)"] }
        return ["\(webhook.shown("status")) from \(url) in \(webhook.shown("milliseconds")) ms\(fault)"]
            + (body.isNull ? [] : [PlainText.block(body.stringValue ?? body.prettyPrinted())])
            + hints(of: [webhook])
    }
}
