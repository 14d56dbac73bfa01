/// Formats an event as the line that `tail` prints. A cell that is nil or empty is left out.
enum TailLine {
    static func text(of row: ResponseField, _ kind: EventReader.Kind) throws -> String {
        let all: [String?] =
            switch kind {
            case .request: cells(try Remote.Request(from: row))
            case .webhook: cells(try Remote.Webhook(from: row))
            case .pending: cells(try Remote.PendingWebhook(from: row))
            case .failure: cells(try Remote.FailureEvent(from: row))
            case .difference: cells(try Remote.DifferenceEvent(from: row))
            }
        return all.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: "  ")
    }

    private static func cells(_ request: Remote.Request) -> [String?] {
        let target = request.query.isEmpty ? request.path : "\(request.path)?\(request.query)"
        let status = request.status.map { Colour(failed: $0 >= 400)("\($0)") } ?? Colour.red("no response")
        let remarks: [String?] = (request.violations + request.ignored).map { Colour.yellow($0.sentence) }
        return [time(request.at), "request", "\(request.method) \(target)", status, fault(request.fault), request.hint]
            + remarks
    }

    private static func cells(_ webhook: Remote.Webhook) -> [String?] {
        // `resend` needs the ID. Only a terminal gets it, because scripts may rely on the piped columns.
        let name = Terminal.current == nil ? "webhook" : "webhook \(webhook.id)"
        let result = webhook.hasFailed ? Colour.red(webhook.reason) : webhook.status.map { Colour.green("\($0)") }
        let attempt = webhook.attempt > 1 ? "attempt \(webhook.attempt)" : nil
        return [
            time(webhook.at), name, webhook.jobIDs.webhookSubject, webhook.url, result, attempt, fault(webhook.fault),
            webhook.remark.map { Colour.yellow($0) },
        ]
    }

    private static func cells(_ pending: Remote.PendingWebhook) -> [String?] {
        [time(pending.at), "pending", pending.jobIDs.webhookSubject, pending.url, Colour.yellow("being handled")]
    }

    private static func cells(_ failure: Remote.FailureEvent) -> [String?] {
        let times = failure.count > 1 ? "(\(failure.count) times)" : nil
        return [time(failure.at), "failure", "job \(failure.jobID)", Colour.red(failure.reason), times]
    }

    private static func cells(_ difference: Remote.DifferenceEvent) -> [String?] {
        let text = difference.count > 1 ? "(\(difference.count) times now)" : difference.sentence + "."
        return ["difference", Colour.yellow(difference.name), text, difference.advice]
    }

    private static func time(_ time: Remote.Time) -> String {
        Terminal.current == nil ? time.text : Terminal.time(time.instant)
    }

    private static func fault(_ name: String?) -> String? { name.map { Colour.yellow("fault \($0)") } }
}
