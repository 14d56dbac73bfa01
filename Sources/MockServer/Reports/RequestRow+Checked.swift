import ContractReport
import HTTPSyntax
import MockCore
import OpenAPIContract
import WireJSON

extension RequestRow {
    private static let checkers = PerAPI { ExchangeChecker(document: try $0.contract, location: APILocation(of: $0)) }

    /// What is wrong with this exchange by the OpenAPI document of its own API.
    func checked(_ request: APIRequest) -> CheckedExchange { addingResponse(to: checkedRequest(request, of: api)) }

    /// Checks the exchange for a report on the API `reported`. Returns what that report counts, and its findings.
    func audit(_ request: APIRequest, for reported: APIName) -> (counted: CheckedExchange, findings: [Finding]) {
        // A path outside every API is attributed to the default API, which is only a guess. The report's API overrides
        // it.
        if api == reported || !isInAPI && api == .standard {
            let checked = addingResponse(to: checkedRequest(request, of: reported))
            return (checked, findings(checked, of: request))
        }
        let reason = "requests to the \(api.title) API (its responses are validated)"
        let counted = addingResponse(to: CheckedExchange(unchecked: reason))
        var warnings = findings(checkedRequest(request, of: api), of: request).filter { $0.kind != .ignored }
        for index in warnings.indices {
            (warnings[index].uncheckedAPI, warnings[index].severity) = (api.rawValue, .warning)
        }
        return (counted, findings(counted) + warnings)
    }

    /// A rejected job is a hazard only if the OpenAPI document does not already say what is wrong with it.
    private func findings(_ checked: CheckedExchange, of request: APIRequest) -> [Finding] {
        let found = findings(checked)
        guard let hazard = rejectedJobFinding(request), !found.contains(where: { $0.kind == .request }) else {
            return found
        }
        return found + [hazard]
    }

    private func findings(_ checked: CheckedExchange) -> [Finding] {
        guard checked.hasFindings else { return [] }
        var exchange = recorded
        exchange.status = sentStatus
        return checked.findings(exchange, bodyLimitBytes: 16 << 10).map { found in
            var finding = found
            if finding.kind == .route, isUnserved { finding.standing = .grave }
            return finding
        }
    }

    /// Whether the router has refused the request. The mock also serves some paths that the document lacks.
    private var isUnserved: Bool {
        guard notes.fault == nil, request.oldPathFinding == nil else { return false }
        return status == 404 || status == 405
    }

    /// Adds the response's violations, which the router has found already.
    private func addingResponse(to request: CheckedExchange) -> CheckedExchange {
        var checked = request
        checked.response = violations
        if notes.isBeyondTheDocument { checked.skip(.response, because: "set by a fault, a quirk or a script") }
        return checked
    }

    private func checkedRequest(_ request: APIRequest, of api: APIName) -> CheckedExchange {
        guard let checker = try? Self.checkers[api] else { return CheckedExchange(unchecked: "no OpenAPI document") }
        let json = request.json
        var exchange = Exchange(
            method: call.sentMethod, path: call.path, query: call.query, requestHeaders: call.headers,
            requestBody: json.map { .json($0) } ?? .bytes(call.body), status: status)
        // Like the real servers, the mock reads a body as JSON whatever its Content-Type.
        if !call.body.isEmpty { exchange.requestHeaders.append(("Content-Type", "application/json")) }
        let lacksPrefix = !isInAPI && !api.hasMovablePrefix && !call.path.contains(api.pathPrefix)
        if lacksPrefix { exchange.path = URLParts(requestTarget: call.target).path }
        let checked =
            lacksPrefix
            ? checker.checkOutsideAPI(exchange) : checker.checkRequest(exchange, match: request.match, json: json)
        guard checked.hasFindings, call.isFromContractSuite else { return checked }
        return CheckedExchange(
            operation: checked.operation, unchecked: "requests that the contract suite made invalid on purpose")
    }

    /// This is nil if no response was sent.
    var sentStatus: Int? { status == 0 ? nil : status }

}

extension IgnoredInput {
    /// The form that the request log shows.
    var json: JSON {
        [
            "name": .string(name), "pointer": .string(pointer), "suggestion": suggestion.map(JSON.string) ?? .null,
            "sentence": .string(message),
        ]
    }
}
