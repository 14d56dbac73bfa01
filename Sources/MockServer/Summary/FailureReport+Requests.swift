import ContractReport
import MockCore

/// The lines about the test's requests, and about what the real server would have done with them.
extension FailureReport {
    var lastRequests: [String] {
        if requests.isEmpty { return ["requests: none; a client reaches this world at \(facts.url)"] }
        var lines = [requests.count > Self.longList ? "requests, the last \(Self.longList):" : "requests:"]
        for request in requests.suffix(Self.longList) {
            let status = request.row.status
            let faults = request.row.notes.fault
            lines.append("  \(status == 0 ? "---" : "\(status)") \(title(request))\(suffix(forFaults: faults))")
            if faults == nil, status >= 400 { lines += explanation(of: request) }
        }
        return lines
    }

    /// The body of an error response, and advice on how to correct the request.
    private func explanation(of request: MaskedRequest) -> [String] {
        let row = request.row
        let advice = row.nearest.first.map { "did you mean \($0)?" } ?? request.hint ?? ""
        return details([excerpt(of: row.responseBody, ExchangeMask(row.recorded)), advice])
    }

    var ignored: [String] {
        let items = requests.flatMap { request in
            request.ignored.map { ["  \(request.method) \(request.path): \($0.message)"] }
        }
        return section("ignored input:", items)
    }

    var differences: [String] {
        let differences = facts.differences.map { ["  \($0.name): \($0.sentence)"] + details([$0.instead]) }
        let violations = requests.flatMap { request in
            request.violations.map { violation in
                let place = violation.pointer.isEmpty ? violation.side : "\(violation.side) \(violation.pointer)"
                return ["  \(title(request)), \(place): \(violation.sentence)"]
            }
        }
        return section("differences from the real server, and contract violations:", differences + violations)
    }

    /// The core does not record the quirks of unset dates, because it checks them for every response. They are found in
    /// the response bodies instead.
    var quirks: [String] {
        let shown = facts.dateQuirks.filter { quirk in
            let field = quirk == .lastExecutionUnset ? "\"lastExecutionDate\":" : ""
            let unset = Array("\(field)\"0001-01-01T00:00:00Z\"".utf8)
            return requests.contains { $0.row.responseBody.firstRange(of: unset) != nil }
        }
        let triggered = facts.triggeredQuirks + shown.filter { !facts.triggeredQuirks.contains($0) }
        let items = triggered.sorted { $0.consequence < $1.consequence }
            .map { ["  \($0.name): \($0.facts.server)"] + details([$0.facts.instead]) }
        return section("quirks of the real server that the test met:", items, limit: items.count)
    }

    private func title(_ request: MaskedRequest) -> String {
        "\(request.method) \(HTTPRequest.apiPath(request.path))" + (request.query.isEmpty ? "" : "?\(request.query)")
    }
}
