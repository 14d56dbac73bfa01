import OpenAPIContract

/// Formats the parts of a finding as plain text, with secrets masked and control characters escaped. Renderers must add
/// any escaping that their own format needs.
package struct FindingText {
    /// Bodies are truncated to this length, because more would not help a reader.
    static let excerptLimitBytes = 2_000
    /// The maximum length of a line. Terminals, log viewers and CI annotations truncate or wrap longer ones.
    static let lineLimit = 300

    let finding: Finding
    /// The run's other responses, from which a gateway's blocking rule is inferred. With nil, none is inferred.
    let coverage: Coverage?

    package init(_ finding: Finding, in coverage: Coverage? = nil) {
        self.finding = finding
        self.coverage = coverage
    }

    /// A one-line description of the cause, based on the example exchange alone.
    var label: String { finding.deviation?.sentence ?? observation }

    /// What was seen in this example, even if a known deviation explains it.
    var observation: String {
        if let summary = finding.summary { return PlainText.oneLine(summary.message) }
        if let fault = finding.fault {
            return PlainText.short(GatewayText(fault, finding, coverage).label, Self.lineLimit)
        }
        return faults.first ?? title
    }

    /// A one-sentence description of the cause, based on all its occurrences.
    package var sentence: String {
        guard finding.deviation == nil else { return label }
        guard let fault = finding.fault else { return rule.map { "\($0): \(label)" } ?? label }
        return PlainText.short(GatewayText(fault, finding, coverage).sentence, Self.lineLimit)
    }

    /// The rule that a check of the suite has found broken. It is nil for the rules that apply to every exchange.
    private var rule: String? {
        guard let check = finding.checkName, let expectation = finding.expectation, finding.summary == nil else {
            return nil
        }
        switch expectation.subject {
        case .secret, .ownRows, .requestedRow, .otherRule: return nil
        case .message: return "a message is worded differently, with the right status"
        case .status, .success, .value, .other: return PlainText.oneLine(String(check.drop { $0 != " " }.dropFirst()))
        }
    }

    /// What to do about it, where that is known.
    package var advice: String? {
        if let api = finding.uncheckedAPI {
            return "This run checks another API. To check this one, pass --api \(api) to exec, or set "
                + "SCHEDULER0_MOCK_API=\(api) for the tests."
        }
        if let summary = finding.summary { return summary.advice.map(PlainText.oneLine) }
        if let fault = finding.fault { return GatewayText(fault, finding, coverage).advice }
        guard finding.violations.first?.keyword == "once" else { return nil }
        return "send it from either the server or the gateway, not both"
    }

    /// Says how often and where the cause occurred, as in
    /// `39 times; deleteProject, deleteJob; first in "jobs: a job can be deleted"`.
    var extent: String? {
        var parts: [String] = []
        if finding.count > 1 { parts.append("\(finding.count) times") }
        let operations = finding.operationIDs
        if operations.count > 1 { parts.append(PlainText.list(operations, limit: 3)) }
        if let check = finding.checkName { parts.append("\(finding.count > 1 ? "first in " : "")\"\(check)\"") }
        return parts.isEmpty ? nil : PlainText.short(PlainText.oneLine(parts.joined(separator: "; ")), Self.lineLimit)
    }

    /// `listJobs: GET /api/v1/jobs → 200`
    var title: String {
        guard let exchange = finding.exchange else {
            return PlainText.oneLine(finding.checkName ?? finding.operationID ?? finding.summary?.cause ?? "finding")
        }
        let answer = exchange.status.map { "→ \($0)" } ?? "→ no response"
        let path = SecretMask.masked(url: exchange.path)
        let call = "\(PlainText.oneLine(exchange.method)) \(PlainText.oneLine(path)) \(answer)"
        return PlainText.short(finding.operationID.map { "\($0): \(call)" } ?? call, Self.lineLimit)
    }

    /// One line for each violation or failed expectation, with its location and the expected and actual values.
    var faults: [String] {
        let more = finding.violations.count - 5
        return finding.violations.prefix(5).map(Self.line) + PlainText.andMore(more, suffix: " of the same")
            + (finding.expectation.map { [Self.line($0)] } ?? [])
    }

    static func place(_ violation: Violation) -> String {
        let pointer = violation.pointer.isEmpty ? "" : " \(violation.pointer)"
        return PlainText.oneLine("\(violation.location)\(pointer)")
    }

    static func found(_ violation: Violation) -> String {
        PlainText.oneLine(SecretMask.masked(found: violation.found, at: secretPointer(violation)))
    }

    /// Returns the pointer that decides whether the value is masked. For a header or parameter it is built from the
    /// name, which is in the violation's location.
    private static func secretPointer(_ violation: Violation) -> String {
        switch violation.location {
        case .requestHeader(let name), .responseHeader(let name), .queryParameter(let name), .cookie(let name),
            .pathParameter(let name):
            "/" + name
        case .value, .status, .responseBody, .requestBody: violation.pointer
        }
    }

    private static func line(_ violation: Violation) -> String {
        let expected = PlainText.short(PlainText.oneLine(violation.expected), 100)
        let text = "\(place(violation)): expected \(expected), found \(PlainText.short(found(violation), 100))"
        return PlainText.short("\(text) (\(PlainText.oneLine(violation.schemaPointer)))", lineLimit)
    }

    private static func line(_ expectation: Finding.Expectation) -> String {
        let found = PlainText.oneLine(SecretMask.masked(text: expectation.found))
        let expected = PlainText.short(PlainText.oneLine(expectation.expected), 140)
        return "expected \(expected), found \(found.isEmpty ? "an empty string" : PlainText.short(found, 140))"
    }

    /// The suite sets a coding only in the check about it.
    var curl: String? { finding.exchange.map { CurlLine($0, keepsCodings: finding.checkName != nil).text } }

    /// The response: status, headers and the beginning of its body.
    var response: String? {
        guard let exchange = finding.exchange, let status = exchange.status else { return nil }
        let headers = exchange.responseHeaders.map {
            PlainText.short(
                PlainText.oneLine("\($0.name): \(SecretMask.masked($0.value, of: $0.name))"), Self.lineLimit)
        }
        let body = Self.excerpt(exchange.responseBody)
        return (["HTTP \(status)"] + headers + (body.isEmpty ? [] : ["", body])).joined(separator: "\n")
    }

    /// Returns the start of a body, masked, escaped and wrapped.
    static func excerpt(_ body: RecordedBody) -> String {
        if case .unread(let reason) = body { return "(not read: \(PlainText.oneLine(reason)))" }
        let bytes = body.bytes
        let length = if case .beginning(_, let length) = body { length } else { bytes.count }
        let masked = SecretMask.masked(text: String(decoding: bytes, as: UTF8.self))
        let text = PlainText.block(String(decoding: masked.utf8.prefix(excerptLimitBytes), as: UTF8.self))
        let rest = max(length - excerptLimitBytes, length - bytes.count)
        return PlainText.folded(text, at: 200) + (rest > 0 ? "… (\(length) bytes in all)" : "")
    }
}
