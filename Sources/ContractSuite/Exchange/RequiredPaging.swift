import ContractReport
import HTTPSyntax
import Scheduler0Client

/// The 2024 server rejects a list request without `limit` and `offset` (measured). That is reported as one finding, and
/// the request is repeated with the documented defaults, so that the check which sent it can continue.
enum RequiredPaging {
    private static let lists = ["listCredentials", "listProjects", "listExecutors", "listJobs"]
    private static let defaults = [(name: "limit", value: "10"), (name: "offset", value: "0")]

    /// The request with the defaults filled in; nil unless it may have been rejected for leaving them out.
    static func completed(
        _ request: TransportRequest, after response: TransportResponse, _ operationID: String?
    ) -> TransportRequest? {
        guard response.status == 400, request.method == "GET", lists.contains(operationID ?? "") else { return nil }
        let url = URLParts(request.url)
        let absent = defaults.filter { pair in !url.queryItems.contains { $0.name == pair.name && !$0.value.isEmpty } }
        guard !absent.isEmpty else { return nil }
        let given = (url.query ?? "").split(separator: "&").filter { !$0.hasSuffix("=") }.map { String($0) }
        let query = (given + absent.map { "\($0.name)=\($0.value)" }).joined(separator: "&")
        var request = request
        request.url = "\(url.origin)\(url.path)?\(query)"
        return request
    }

    static func finding(_ exchange: RecordedExchange, _ operationID: String?) -> Finding {
        var finding = Finding(
            .response, cause: "lists require limit and offset",
            message: "lists require limit and offset, which are documented as optional",
            advice: "send both with every list request, or upgrade the server", severity: .violation)
        finding.operationID = operationID
        finding.exchange = exchange
        return finding
    }
}
