public import OpenAPIContract
public import WireJSON

/// What the document says about an exchange.
public struct CheckedExchange: Sendable {
    /// Nil when the document has none for this method and path.
    public var operation: Operation?
    /// How the request breaks the document.
    public var request: [Violation] = []
    /// How the response breaks the document.
    public var response: [Violation] = []
    /// A method or path that is not documented.
    public var undocumented: Finding.Expectation?
    /// What could not be checked, and why.
    public var unchecked: [String] = []
    /// How many of those are about a body.
    private(set) var uncheckedBodyCount = 0
    /// The response's body, when it is JSON.
    public var responseJSON: JSON?
    /// What the request sent, and what of it is ignored.
    package var input = RequestInput()

    public init(operation: Operation?) { self.operation = operation }

    /// Its raw value starts the reason in a report.
    package enum Body: String {
        case request = "request body"
        case response = "response body"
    }

    /// Notes that a body was not validated.
    package mutating func skip(_ body: Body, because reason: String) {
        unchecked.append("\(body.rawValue): \(reason)")
        uncheckedBodyCount += 1
    }

    /// The number of faults, those of the request included.
    public var faultCount: Int { request.count + response.count + (undocumented == nil ? 0 : 1) }

    /// The findings, one for each cause: contract violations of the server, and what is wrong with the request, which is a contract violation
    /// only if asked for.
    public func findings(
        _ exchange: RecordedExchange, strictRequests: Bool = false, source: String? = nil
    ) -> [Finding] {
        var findings = responseFindings(exchange, source)
        for violations in Self.byCause(request) {
            let finding = Finding(
                severity: strictRequests ? .violation : .warning, operationID: operation?.id, source: source,
                exchange: exchange, violations: violations)
            findings.append(finding.of(.request))
        }
        for ignored in input.ignored {
            var finding = Finding(.ignored, cause: ignored.cause, message: ignored.message, source: source)
            (finding.operationID, finding.exchange) = (operation?.id, exchange)
            findings.append(finding)
        }
        return findings
    }

    /// What is wrong with the response.
    public func responseFindings(_ exchange: RecordedExchange, _ source: String? = nil) -> [Finding] {
        guard !response.isEmpty || undocumented != nil else { return [] }
        if operation != nil, let fault = GatewayFault(exchange) {
            return [Finding(operationID: operation?.id, source: source, exchange: exchange, fault: fault)]
        }
        var findings = Self.byCause(response).map { violations in
            Finding(operationID: operation?.id, source: source, exchange: exchange, violations: violations)
        }
        if let undocumented {
            findings.append(Finding(source: source, exchange: exchange, expectation: undocumented).of(.route))
        }
        return findings
    }

    /// The violations of each cause, in the order met: a list with a thousand wrong rows is wrong once.
    private static func byCause(_ violations: [Violation]) -> [[Violation]] {
        var groups: [[Violation]] = []
        var places: [String: Int] = [:]
        for violation in violations {
            if let place = places[violation.causeID] {
                groups[place].append(violation)
            } else {
                places[violation.causeID] = groups.count
                groups.append([violation])
            }
        }
        return groups
    }
}

extension Report {
    /// Counts an exchange that was checked, and keeps what was found, with bodies of at most `bodyLimitBytes`.
    public mutating func add(
        _ checked: CheckedExchange, of exchange: RecordedExchange, strictRequests: Bool = false,
        source: String? = nil, bodyLimitBytes: Int = 64 << 10
    ) {
        exchangeCount += 1
        addUnchecked(in: checked)
        if let operation = checked.operation, let status = exchange.status {
            coverage.record(operationID: operation.id, status: status, body: checked.responseJSON)
            coverage.record(checked.input, operationID: operation.id)
        }
        guard checked.faultCount > 0 || !checked.input.ignored.isEmpty else { return }
        var evidence = exchange
        evidence.requestBody = exchange.requestBody.shortened(to: bodyLimitBytes)
        evidence.responseBody = exchange.responseBody.shortened(to: bodyLimitBytes)
        for finding in checked.findings(evidence, strictRequests: strictRequests, source: source) { add(finding) }
    }
}
