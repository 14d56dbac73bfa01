/// How much a finding matters to whoever runs the server, the most serious first.
enum Seriousness: Comparable {
    /// The server lacks routes. An older version explains many other findings.
    case version
    /// A secret or another account's row is exposed, or a request got past authentication or a scope.
    case exposure
    /// A valid request gets no usable response.
    case outage
    case behaviour
    /// An invalid request is rejected, but with another status or body.
    case errorDetail

    /// - Parameter expectations: Every expectation that the exchange failed.
    init(of finding: Finding, _ expectations: [Finding.Expectation]) {
        if finding.summary?.cause == Finding.missingRouteCause {
            self = .version
            return
        }
        guard finding.kind == .response, finding.fault == nil, let exchange = finding.exchange else {
            self = finding.fault == nil ? .behaviour : .outage
            return
        }
        guard let status = exchange.status else {
            self = .outage
            return
        }
        let ofSchema: Seriousness = status >= 400 && !finding.violations.isEmpty ? .errorDetail : .behaviour
        self = expectations.map { Self.of($0.subject, status: status) }.min() ?? (status >= 500 ? .outage : ofSchema)
    }

    static func of(_ subject: Finding.Expectation.Subject, status: Int) -> Seriousness {
        let denials = [401, 403]
        switch subject {
        case .secret, .ownRows: return .exposure
        case .status(let expected) where denials.contains(expected) && !denials.contains(status) && status < 500:
            return .exposure
        case .status(400...) where status >= 400, .message: return .errorDetail
        default: return status >= 500 ? .outage : .behaviour
        }
    }
}

extension Report {
    /// The findings sorted by severity, violations first, and within each severity by seriousness.
    var rankedFindings: [Finding] {
        Finding.Severity.allCases.flatMap { severity in
            findings.filter { $0.severity == severity }.sorted { $0.seriousness < $1.seriousness }
        }
    }
}
