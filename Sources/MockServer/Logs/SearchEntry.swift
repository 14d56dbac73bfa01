import ContractReport
import HTTPSyntax
import MockCore
import WireJSON

/// What a search reads of a row: only what the log shows, so never a masked secret.
struct SearchEntry: Sendable {
    let method: String
    /// The status is empty if there was no response.
    let status: String
    let url: SearchText
    /// All searchable text: the method, status, URL, labels and bodies.
    let text: SearchText

    init(method: String, url: String, status: String, labels: [String?], bodies: [[UInt8]], mask: ExchangeMask) {
        (self.method, self.status) = (method, status)
        let url = Self.withDecoded(mask.masked(url))
        let bodies = bodies.map { Self.withDecoded(mask.masked(body: $0)) }
        self.url = SearchText(url)
        text = SearchText(([method, status, url] + labels.compactMap(\.self) + bodies).joined(separator: " "))
    }

    /// Both `ada@shop` and `ada%40shop` find `?owner=ada%40shop`.
    private static func withDecoded(_ text: String) -> String {
        let decoded = text.percentDecoded()
        return decoded.utf8.count == text.utf8.count ? text : "\(text) \(decoded)"
    }
}

protocol SearchableRow: LogRow {
    /// Masking makes this expensive, so the log keeps it.
    func makeSearchEntry() -> SearchEntry
    func names(job id: String) -> Bool
}

extension RequestRow: SearchableRow {
    func makeSearchEntry() -> SearchEntry {
        SearchEntry(
            method: call.sentMethod, url: call.path + call.queryText, status: status == 0 ? "" : String(status),
            labels: [operation, notes.fault], bodies: [call.body, responseBody], mask: ExchangeMask(recorded))
    }

    /// Whether the path or the query names a job.
    func names(job id: String) -> Bool {
        guard isInAPI, api == APIName(ofJob: id) else { return false }
        let segments = call.path.split(separator: "/").drop { $0 != "jobs" }
        if segments.dropFirst().first?.percentDecoded() == String(id.trimmingPrefix(api.jobIDPrefix)) { return true }
        return call.query.contains { $0.name == "jobId" && $0.value == id }
    }
}

extension CompletedDelivery: SearchableRow {
    func makeSearchEntry() -> SearchEntry {
        let outcome = delivered.outcome
        let status = if case .answered(let code) = outcome { String(code) } else { "" }
        return SearchEntry(
            method: delivery.method, url: delivery.url, status: status,
            labels: [outcome.succeeded ? nil : outcome.description] + delivery.cause.faults,
            bodies: [delivery.body, delivered.body], mask: mask)
    }

    func names(job id: String) -> Bool { delivery.cause.jobs.contains { ($0.stringValue ?? $0.text) == id } }
}
