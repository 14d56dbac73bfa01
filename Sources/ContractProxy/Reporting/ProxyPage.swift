import ContractReport
import HTTPSyntax
import NIOHTTP1
import WireJSON

/// The proxy's own endpoints, under `/__proxy`.
struct ProxyPage {
    static let prefix = "/__proxy"

    let report: ProxyReport
    /// The name or address at which the proxy listens.
    let ownHost: String

    static func isMeant(by target: String) -> Bool {
        let path = URLParts(requestTarget: target).path
        return path == prefix || path.hasPrefix(prefix + "/")
    }

    func answer(_ method: HTTPMethod, _ target: String, host: String?) -> LocalResponse {
        if let host = host.map(HostHeader.init), host.canBeRegistered, host.name != HostHeader(ownHost).name {
            return Self.refusal(403, "the Host \(host.name) is not allowed", hint: "use localhost or an IP address")
        }
        let url = URLParts(requestTarget: target)
        guard url.path == Self.prefix + "/report" else {
            return Self.refusal(404, "unknown path \(url.path)", hint: "the report is at GET \(Self.prefix)/report")
        }
        guard method == .GET || method == .HEAD else {
            var answer = Self.refusal(405, "\(method.rawValue) is not allowed for this path", hint: "use GET")
            answer.headers.add(name: "Allow", value: "GET, HEAD")
            return answer
        }
        let name = url.queryItems.last { $0.name == "format" }?.value ?? ReportFormat.json.rawValue
        guard let format = ReportFormat(rawValue: name) else {
            let names = ReportFormat.allCases.map(\.rawValue).joined(separator: ", ")
            return Self.refusal(400, "unknown format '\(name)'", hint: "use one of \(names)")
        }
        let text = format.render(report.snapshot)
        return LocalResponse(status: 200, contentType: format.contentType, body: Array(text.utf8))
    }

    private static func refusal(_ status: Int, _ error: String, hint: String) -> LocalResponse {
        LocalResponse(status: status, json: ["error": .string(error), "hint": .string(hint)])
    }
}
