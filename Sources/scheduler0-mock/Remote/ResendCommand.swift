import ArgumentParser
import ContractReport
import WireJSON

/// `resend`: sends webhooks of the delivery log again.
struct ResendCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resend", abstract: "Send webhooks again and print the receiver's responses.",
        usage: "scheduler0-mock resend (<webhook> ... | --failed) [options]",
        discussion: """
            A webhook has the same body as before, and goes to the executor's present URL with its present secret. The \
            job's schedule and its last outcome do not change. If one of the IDs is unknown, nothing is sent. Exits 1 \
            when a webhook fails.
            """)

    @Argument(
        help: ArgumentHelp(
            "A webhook's ID, as 'scheduler0-mock jobs ID' and 'scheduler0-mock tail' show it.", valueName: "webhook"))
    var webhooks: [Int64] = []

    @Flag(help: "Send the last webhook of every failed run, unless a resent one has succeeded.")
    var failed = false

    @OptionGroup var remote: RemoteFlags

    func validate() throws {
        guard failed == webhooks.isEmpty else { throw ValidationError("give either the IDs of webhooks or --failed") }
    }

    func run() throws {
        let isSingle = webhooks.count == 1
        let client = try remote.connect(missingWorld: .refuse("no webhook was sent"))
        var ids: [Int64] = failed ? try Self.failedWebhooks(client) : []
        for id in webhooks where !ids.contains(id) { ids.append(isSingle ? id : try client.webhook(id).id) }
        try client.forEach(ids, listedAs: isSingle ? nil : "webhooks") { try resend($0, client) }
    }

    private static func failedWebhooks(_ client: ControlClient) throws -> [Int64] {
        let list = try client.call("GET", "deliveries/failed")
        let ids = try list.required("deliveries", as: [Remote.LogRow].self).map(\.id)
        if let evicted = try list.optional("evicted", as: Int64.self) {
            client.note(
                "The log has dropped its oldest \(PlainText.count(Int(evicted), "webhook", "webhooks")), so failures among them are not sent."
            )
        }
        if try list.optional("unlogged", as: Bool.self) == true {
            throw CommandFailure.cannotStart(
                "runs have failed, but the delivery log lacks their webhooks, because a restart or a reset empties it; "
                    + "\(client.hint("undo --all")) lets them happen again, and "
                    + "\(client.hint("run ID")) makes a new run"
            )
        }
        if ids.isEmpty {
            let isEmpty = try client.newestID(in: "deliveries") == 0 && client.openWebhooks().pending.isEmpty
            client.note(
                isEmpty
                    ? "The delivery log is empty, as after a restart or a reset; \(client.hint("run ID")) makes a new run."
                    : "No failed run is left to resend. One that awaits a response or a retry is not sent.")
        }
        return ids
    }

    private func resend(_ original: Int64, _ client: ControlClient) throws -> SingleResult {
        let id = try client.callAndWait("POST", "deliveries/\(original)/send").required("id", as: Int64.self)
        let sent = try client.webhook(id)
        // Without --failed, the whole response follows.
        let reason = failed ? sent.reasonWithResponse : sent.reason
        let outcome = Colour(failed: sent.hasFailed)(sent.hasFailed ? "failed: \(reason)" : "succeeded")
        let remark = sent.faultSuffix + (sent.remark.map { ", \(Colour.yellow($0))" } ?? "")
        let lines =
            failed
            ? ["Webhook \(original) of \(sent.jobIDs.webhookSubject), sent again as \(id), \(outcome)\(remark)"]
            : ["Webhook \(original), sent again as \(id), \(outcome)"] + RunCommand.lines(sent)
        var result = SingleResult(json: sent.json, lines: lines, hasFailed: sent.hasFailed)
        if failed, let hint = sent.hint { result.notes.append("Hint: \(hint).") }
        return result
    }
}
