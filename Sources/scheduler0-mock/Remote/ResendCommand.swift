import ArgumentParser
import WireJSON

/// `resend`: sends a webhook of the delivery log again.
struct ResendCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resend", abstract: "Send a webhook again and print the receiver's response.",
        discussion: """
            It goes to the same URL as before, even if the executor or the forwarding has changed. The job's schedule \
            and its last outcome do not change. Exits 1 when the webhook fails.
            """)

    @Argument(help: "The webhook's ID, as 'scheduler0-mock jobs ID' and 'scheduler0-mock tail' show it.")
    var webhook: Int64

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        let id = try client.callAndWait("POST", "deliveries/\(webhook)/send").required("id", as: Int64.self)
        let sent = try client.webhook(id)
        let failed = sent.hasFailed
        let outcome = Colour(failed: failed)(failed ? "failed: \(sent.reason)" : "succeeded")
        client.print(sent.json, or: ["Webhook \(webhook), sent again as \(id), \(outcome)"] + RunCommand.lines(sent))
        if let url = try client.forwardedURL(ofExecutor: sent.executorID), url != sent.url {
            client.note("A webhook keeps its URL. New ones are forwarded to \(url); 'scheduler0-mock run' sends one.")
        }
        if failed { throw CommandFailure.exit(1) }
    }
}
