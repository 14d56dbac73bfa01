package import OpenAPIContract
package import WireJSON

/// The result of validating an exchange against the OpenAPI document.
package struct CheckedExchange: Sendable {
    /// This is nil if the document has no operation for the request's method and path.
    package var operation: Operation?
    package var request: [Violation] = []
    package var response: [Violation] = []
    /// A method or path that is not documented.
    package var undocumented: Finding.Expectation?
    /// What could not be checked, and why.
    package var unchecked: [String] = []
    /// The number of entries in `unchecked` that are about a body.
    private(set) var uncheckedBodyCount = 0
    /// The response's body, when it is JSON.
    package var responseJSON: JSON?
    /// The parameters and fields that the request sent, including those that the server ignores.
    package var input = RequestInput()

    package init(operation: Operation?) { self.operation = operation }

    package init(operation: Operation? = nil, unchecked reason: String) {
        self.operation = operation
        unchecked = [reason]
    }

    /// The raw value is the prefix of an entry in `unchecked`.
    package enum Body: String {
        case request = "request body"
        case response = "response body"
    }

    /// Notes that a body was not validated.
    package mutating func skip(_ body: Body, because reason: String) {
        unchecked.append("\(body.rawValue): \(reason)")
        uncheckedBodyCount += 1
    }

    /// The number of violations in the request and the response. An undocumented route counts as one.
    package var faultCount: Int { request.count + response.count + (undocumented == nil ? 0 : 1) }

    package var hasFindings: Bool { faultCount > 0 || !input.ignored.isEmpty }

    /// Returns one finding for each cause. An invalid response fails the run, but an invalid request is only a warning
    /// unless `strictRequests` is set.
    package func findings(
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
            if ignored.suggestion != nil { finding.standing = .grave }
            findings.append(finding)
        }
        return findings
    }

    /// Returns the same findings, with their bodies truncated.
    package func findings(
        _ exchange: RecordedExchange, strictRequests: Bool = false, source: String? = nil, bodyLimitBytes: Int
    ) -> [Finding] {
        guard hasFindings else { return [] }
        var evidence = exchange
        evidence.requestBody = exchange.requestBody.shortened(to: bodyLimitBytes)
        evidence.responseBody = exchange.responseBody.shortened(to: bodyLimitBytes)
        return findings(evidence, strictRequests: strictRequests, source: source)
    }

    /// Returns the findings about the response, or about an undocumented route.
    package func responseFindings(_ exchange: RecordedExchange, _ source: String? = nil) -> [Finding] {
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

    /// Groups violations by cause, in order of appearance, so that a list of a thousand wrong rows gives one finding.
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
    /// Counts a checked exchange and adds its findings. Their bodies are truncated to `bodyLimitBytes`.
    package mutating func add(
        _ checked: CheckedExchange, of exchange: RecordedExchange, strictRequests: Bool = false,
        source: String? = nil, bodyLimitBytes: Int = 64 << 10
    ) {
        count(checked, of: exchange)
        let findings = checked.findings(
            exchange, strictRequests: strictRequests, source: source, bodyLimitBytes: bodyLimitBytes)
        for finding in findings { add(finding) }
    }

    /// Adds an exchange to the counts and the coverage, without its findings.
    package mutating func count(_ checked: CheckedExchange, of exchange: RecordedExchange) {
        count(checked, status: exchange.status)
    }

    /// - Parameter status: This is nil if no response came.
    package mutating func count(_ checked: CheckedExchange, status: Int?) {
        exchangeCount += 1
        addUnchecked(in: checked)
        if let operation = checked.operation, let status {
            coverage.record(operationID: operation.id, status: status, body: checked.responseJSON)
            coverage.record(checked.input, operationID: operation.id)
        }
    }
}
