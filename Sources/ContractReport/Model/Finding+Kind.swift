import HTTPSyntax

extension Finding {
    /// What a finding is about. A report's options choose the severity of each kind.
    package enum Kind: String, Sendable, CaseIterable {
        /// A response violates the OpenAPI document, or what a check expects.
        case response
        /// A request violates the OpenAPI document.
        case request
        /// The document has no such method or path.
        case route
        /// A request has input that the server ignores.
        case ignored
        /// The real server would have behaved differently from the mock.
        case difference
        /// A test has passed over a `Hazard`.
        case hazard
        /// A test fails under a variant of the sweep.
        case sweep
    }

    /// The text of a finding that is not derived from violations or an expectation.
    struct Summary: Sendable, Hashable {
        var cause: String
        var message: String
        var advice: String?
    }

    /// One occurrence of a finding's cause. Secrets are already masked.
    struct Occurrence: Sendable, Hashable {
        var operationID: String?
        var checkName: String?
        var source: String?
        /// `GET /api/v1/jobs?limit=1 → 200`
        var exchange: String?
        var message: String

        var line: String {
            let origin = (source ?? checkName).map { " (\($0))" } ?? ""
            return PlainText.oneLine(
                [operationID, exchange, message].compactMap(\.self).joined(separator: ": ") + origin)
        }
    }

    /// A finding described in words. Findings with the same `cause` are grouped.
    package init(
        _ kind: Kind, cause: String, message: String, advice: String? = nil, severity: Severity = .warning,
        source: String? = nil, count: Int = 1
    ) {
        self.init(severity: severity, source: source, exchange: nil)
        self.kind = kind
        self.count = count
        summary = Summary(cause: cause, message: message, advice: advice)
    }

    func of(_ kind: Kind) -> Finding {
        var finding = self
        finding.kind = kind
        return finding
    }

    var occurrence: Occurrence {
        let call = exchange.map { exchange -> String in
            let url = URLParts(requestTarget: SecretMask.masked(url: exchange.url))
            let target = PlainText.short(url.path + url.querySuffix, FindingText.lineLimit)
            return "\(exchange.method) \(target) → \(exchange.status.map(String.init) ?? "no response")"
        }
        return Occurrence(
            operationID: operationID, checkName: checkName, source: source, exchange: call,
            message: FindingText(self).observation)
    }
}
