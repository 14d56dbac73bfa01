import ArgumentParser
import WireJSON

/// `resend`: sends a webhook of the delivery log again.
struct ResendCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resend", abstract: "Send a webhook again and print the receiver's response.",
        discussion: "The job's schedule and its last outcome do not change. Exits 1 when the webhook fails.")

    @Argument(help: "The webhook's ID, as 'scheduler0-mock jobs ID' and 'scheduler0-mock tail' show it.")
    var webhook: Int64

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        let id = try client.callAndWait("POST", "deliveries/\(webhook)/send").number("id")
        let sent = try client.call("GET", "deliveries/\(id)"), failed = sent["outcome"] != "success"
        let outcome = Colour(failed: failed)(failed ? "failed: \(sent.shown("reason"))" : "succeeded")
        client.print(sent, or: ["Webhook \(webhook), sent again as \(id), \(outcome)"] + RunCommand.lines(sent))
        if failed { throw CommandFailure.exit(1) }
    }
}
