import ContractReport
import MockCore
import WireJSON

/// The parameter `search` of both logs: words that must all match. It finds only what the logs show, so never a
/// masked secret.
struct LogSearch {
    private enum Term {
        case method(String)
        /// The first digits.
        case status(String)
        case job(String)
        case path(SearchText)
        case text(SearchText)
    }

    private let terms: [Term]

    init(_ filters: ControlValues) throws(ControlError) {
        var terms: [Term] = []
        for word in (filters.text("search") ?? "").split(whereSeparator: \.isWhitespace) {
            terms.append(try Self.term(word))
        }
        self.terms = terms
    }

    private static func term(_ word: Substring) throws(ControlError) -> Term {
        guard let colon = word.firstIndex(of: ":") else { return .text(SearchText(word)) }
        let value = word[colon...].dropFirst()
        switch word[..<colon].lowercased() {
        case "method": return .method(value.uppercased())
        case "path": return .path(SearchText(value))
        case "job": return .job(String(value.trimmingPrefix("#")))
        case "status":
            let digits = value.prefix { $0.isASCII && $0.isNumber }
            guard value.count <= 3, value.dropFirst(digits.count).allSatisfy({ $0 == "x" || $0 == "X" }) else {
                throw ControlError(
                    status: 400, error: "\"\(word)\" names no status", hint: "write status:404 or status:4xx")
            }
            return .status(String(digits))
        default: return .text(SearchText(word))
        }
    }

    /// The IDs in its `job:` terms.
    var jobs: [String] { terms.compactMap { if case .job(let id) = $0 { id } else { nil } } }

    /// - Parameter tasks: For each of `jobs`, the request ID of the async task that created it.
    func matches(_ row: RequestRow, tasks: [String: String]) -> Bool {
        guard !terms.isEmpty else { return true }
        let entry = Entry(
            method: row.call.sentMethod, url: row.call.path + row.call.queryText,
            status: row.status == 0 ? "" : String(row.status), labels: [row.operation, row.notes.fault],
            bodies: [row.call.body, row.responseBody])
        return matches(entry) { job in
            row.names(job: job) || tasks[job].map { entry.contains(SearchText($0)) } ?? false
        }
    }

    func matches(_ row: CompletedDelivery) -> Bool {
        guard !terms.isEmpty else { return true }
        let cause = row.delivery.cause, outcome = row.delivered.outcome
        let status = if case .answered(let code) = outcome { String(code) } else { "" }
        let entry = Entry(
            method: row.delivery.method, url: row.delivery.url, status: status,
            labels: [outcome.succeeded ? nil : outcome.description] + cause.faults,
            bodies: [row.delivery.body, row.delivered.body])
        return matches(entry) { job in cause.jobs.contains { ($0.stringValue ?? $0.text) == job } }
    }

    private func matches(_ entry: Entry, isOfJob: (String) -> Bool) -> Bool {
        terms.allSatisfy { term in
            switch term {
            case .method(let method): entry.method == method
            case .status(let digits): entry.status.hasPrefix(digits)
            case .job(let id): isOfJob(id)
            case .path(let word): entry.urlContains(word)
            case .text(let word): entry.contains(word)
            }
        }
    }
}

/// What a search reads of a row. Masking is expensive, so only what matches unmasked is masked and read again.
private struct Entry {
    let method: String
    let url: String
    /// Empty without a response.
    let status: String
    let labels: [String?]
    let bodies: [[UInt8]]

    func urlContains(_ word: SearchText) -> Bool {
        SearchText(url).contains(word) && SearchText(SecretMask.shown(url: url)).contains(word)
    }

    func contains(_ word: SearchText) -> Bool {
        let heading = ([method, status] + labels.compactMap(\.self)).joined(separator: " ")
        if SearchText(heading).contains(word) || urlContains(word) { return true }
        return bodies.contains { body in
            SearchText(body).contains(word)
                && SearchText(SecretMask.shown(text: String(decoding: body, as: UTF8.self))).contains(word)
        }
    }
}

extension RequestRow {
    /// Whether the path or the query names a job. The ID of a Flask-APScheduler job begins with `flask:`.
    fileprivate func names(job id: String) -> Bool {
        let isFlask = id.hasPrefix("flask:")
        guard call.path.hasPrefix("/api/v1/") != isFlask else { return false }
        let segments = call.path.split(separator: "/").drop { $0 != "jobs" }
        if segments.dropFirst().first?.percentDecoded() == String(id.trimmingPrefix("flask:")) { return true }
        return call.query.contains { $0.name == "jobId" && $0.value == id }
    }
}
