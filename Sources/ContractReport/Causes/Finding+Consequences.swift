import OpenAPIContract

/// Decides which findings about one exchange are the same fault.
extension Finding {
    /// The cause of the finding about documented operations for which a server has no route.
    package static let missingRouteCause = "missing route"

    /// Whether an expectation about the same exchange could not have held, given this finding.
    package func isCause(of failed: Expectation) -> Bool {
        let status = exchange?.status ?? 0
        // Another row than the requested one has other values.
        let isWrongRow = if case .requestedRow = expectation?.subject { true } else { expectation?.subject == .ownRows }
        let hasWrongStatus = violations.contains { $0.location == .status }
        let isUnreadable = violations.contains { $0.location == .responseBody && $0.keyword == "content" }
        switch failed.subject {
        case .secret, .message, .requestedRow, .otherRule: return false
        case .ownRows: return expectation?.subject == .ownRows
        case .status: return hasWrongStatus && Seriousness.of(failed.subject, status: status) != .exposure
        // A call with a 2xx fails only if its body cannot be decoded, which an unknown field does not cause.
        case .success:
            return status >= 300 ? hasWrongStatus : violations.contains { $0.keyword != "additionalProperties" }
        case .value(let name): return isUnreadable || isWrongRow || violations.contains { $0.isAbout(field: name) }
        case .other: return isUnreadable || violations.contains { $0.isAbout(field: failed.expected) }
        }
    }

    /// Joins the findings about an object that lacks one field and has one unknown field, as after a rename.
    package static func joiningRenamedField(_ findings: [Finding]) -> [Finding] {
        let missing = findings.indices.filter { findings[$0].violations.first?.keyword == "required" }
        let unknown = findings.indices.filter { findings[$0].violations.first?.keyword == "additionalProperties" }
        guard missing.count == 1, unknown.count == 1 else { return findings }
        let old = findings[missing[0]].violations[0]
        let new = findings[unknown[0]].violations[0]
        guard old.pointer.split(separator: "/") == new.pointer.split(separator: "/").dropLast() else { return findings }
        var joined = findings
        for index in missing + unknown { joined[index].group = old.causeID }
        joined[missing[0]].violations.insert(new, at: 1)
        if unknown[0] < missing[0] { joined.swapAt(unknown[0], missing[0]) }
        return joined
    }
}

extension Violation {
    /// Whether the field, or the whole `data` of the envelope, is missing or invalid.
    fileprivate func isAbout(field name: String) -> Bool {
        if keyword == "required" {
            return expected.hasSuffix("\"\(name)\"") || pointer.isEmpty && expected.hasSuffix("\"data\"")
        }
        if case .responseHeader(let header) = location { return name.contains(header) }
        return keyword != "additionalProperties" && (pointer == "/data" || pointer.hasSuffix("/\(name)"))
    }
}
