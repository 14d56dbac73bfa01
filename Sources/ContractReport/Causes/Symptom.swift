import OpenAPIContract

/// How a check fails because of a known deviation.
package enum Symptom: Sendable, Hashable {
    /// The check expected the first status and got `found`. Nil matches any status.
    case status(Int, found: Int?)
    /// The request succeeded instead of getting this status.
    case accepted(insteadOf: Int)
    /// The response has this status, whichever was expected.
    case wrongStatus(Int)
    /// An error's message does not name its reason.
    case message
    /// The response has this row instead of the requested one.
    case row(Int64)
    /// The named value is wrong and equals `found`. Nil matches any wrong value.
    case value(String, found: String? = nil)
    /// The named value is absent, null or an empty string.
    case unset(String)
    /// The response body is not JSON.
    case malformedBody

    func shows(in finding: Finding) -> Bool {
        let subject = finding.expectation?.subject
        let status = finding.exchange?.status
        let violation = finding.violations.first
        switch self {
        case .status(let expected, let found): return subject == .status(expected) && (found == nil || found == status)
        case .accepted(let expected): return subject == .status(expected) && (200..<300).contains(status ?? 0)
        case .wrongStatus(let found): return status == found && (violation?.location == .status || isStatus(subject))
        case .message: return subject == .message
        case .row(let id): return subject == .requestedRow(found: id)
        case .value(let name, let found):
            return subject == .value(name) && (found == nil || found == finding.expectation?.found)
        case .unset(let name):
            return subject == .value(name) && ["none", "null", "", "\"\""].contains(finding.expectation?.found)
        case .malformedBody:
            return violation?.location == .responseBody && violation?.keyword == "content"
                && finding.exchange?.responseBody.bytes.isEmpty == false
        }
    }

    private func isStatus(_ subject: Finding.Expectation.Subject?) -> Bool {
        if case .status? = subject { true } else { subject == .success }
    }
}
