import CivilTime
import ContractReport
import MockCore
import WireJSON

/// A row of the delivery log.
extension CompletedDelivery: LogRow {
    var bytes: Int {
        700 + delivery.headers.memoryBytes + delivered.headers.memoryBytes + delivery.body.count + delivered.body.count
            + delivered.redirects.reduce(delivered.redirectNote?.utf8.count ?? 0) { $0 + $1.url.utf8.count }
    }

    private var outcome: DeliveryOutcome { delivered.outcome }

    /// Whether the row matches the filters `job`, `executor` and `outcome`.
    func passes(_ filters: ControlValues) -> Bool {
        if let job = filters.json["job"], !delivery.cause.jobs.contains(job) { return false }
        if let executor = filters.number("executor"), delivery.cause.executorID != executor { return false }
        if let outcome = filters.text("outcome"), outcome != self.outcome.word { return false }
        return true
    }

    // MARK: JSON for the control API

    var maskedURL: String { SecretMask.masked(url: delivery.url) }

    var faultNames: String? { delivery.faultNames }

    /// What to do about the webhook's failure, if the mock knows its likely cause.
    var hint: String? {
        guard case .answered(let status) = outcome, status == 404 || status == 405 else { return nil }
        return delivery.fault?.end == nil ? delivery.hintForUnknownPath : nil
    }

    var summary: JSONObject {
        let cause = delivery.cause
        var status = JSON.null
        if case .answered(let code) = outcome { status = .int(Int64(code)) }
        var row: JSONObject = [
            "id": .int(id), "at": .string(cause.at.rfc3339()), "jobIds": .array(cause.jobs),
            "executorId": cause.executorID.map(JSON.int) ?? .null, "attempt": .int(cause.attempt),
            "url": .string(maskedURL), "status": status, "outcome": .string(outcome.word),
            "reason": outcome.succeeded ? .null : .string(outcome.description),
            "fault": faultNames.map(JSON.string) ?? .null,
            "milliseconds": .double((took / .microseconds(10)).rounded() / 100),
        ]
        if delivery.fault?.end != nil { row["injected"] = true }
        if let hint { row["hint"] = .string(hint) }
        if let redirect = delivered.redirectNote { row["redirect"] = .string(redirect) }
        if undoneBy != nil { row["undone"] = true }
        return row
    }

    var mask: ExchangeMask { delivered.mask(with: delivery) }

    var whole: JSON {
        let mask = mask
        var object = summary
        object.append("request", .message(delivery.headers, delivery.body, mask))
        if case .answered = outcome {
            object.append("answer", .message(delivered.headers, delivered.body, mask))
        } else {
            object.append("answer", .null)
        }
        return .object(object)
    }
}

extension Delivery {
    /// The names of the faults that affected the webhook, separated by commas.
    var faultNames: String? { cause.faults.isEmpty ? nil : cause.faults.joined(separator: ", ") }
}

extension DeliveryOutcome {
    fileprivate var word: String { succeeded ? "success" : "failed" }
}
