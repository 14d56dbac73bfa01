/// Describes a gateway's fault, with advice for the person who configures the gateway.
struct GatewayText {
    let fault: GatewayFault
    let finding: Finding
    let coverage: Coverage?

    init(_ fault: GatewayFault, _ finding: Finding, _ coverage: Coverage?) {
        self.fault = fault
        self.finding = finding
        self.coverage = coverage
    }

    var label: String {
        switch fault {
        case .ownPage(let status): "the gateway returns \(status) with its own error page\(page)"
        case .rateLimit(let status): "the gateway rate-limits requests: \(status)\(page)"
        case .lostServer(let status): "the gateway cannot reach the server: \(status)\(page)"
        case .sizeLimit(let status): "the gateway rejects requests as too large: \(status)\(page)"
        case .redirect(let place): "requests are redirected to \(PlainText.oneLine(SecretMask.masked(url: place)))"
        case .cached(let sign): "GET is served from a cache: \(PlainText.oneLine(sign))"
        case .noAnswer(let reason): "no response: \(PlainText.oneLine(reason))"
        }
    }

    var sentence: String {
        guard case .ownPage = fault else { return label }
        switch rule {
        case .readOnly: return "writes are blocked: \(label)"
        case .methods(let methods): return "\(methods.joined(separator: " and ")) is denied: \(label)"
        case .paths(let prefix): return "\(prefix) is blocked: \(label)"
        case .unknown: return label
        }
    }

    var advice: String {
        switch fault {
        case .ownPage(status: 401): "exempt the API from the gateway's login, or send that login with --header"
        case .ownPage:
            switch rule {
            case .readOnly: "use the URL that accepts writes, or allow POST, PUT and DELETE"
            case .methods(let methods): "let \(methods.joined(separator: " and ")) through to the server"
            case .paths(let prefix) where ["/cluster", "/accounts"].contains(where: prefix.hasSuffix):
                "forward \(prefix) to the server, or pass --openapi with a document that omits it"
            case .paths(let prefix): "forward \(prefix) to the server"
            case .unknown: "forward these requests to the server"
            }
        case .rateLimit: "stay below the limit with --rate; send Retry-After so that clients can wait"
        case .lostServer: "check that the server is running, and the gateway's upstream timeout"
        case .sizeLimit: "raise the gateway's request size limit"
        case .redirect: "use the URL in Location"
        case .cached: "disable the cache for /api/v1: clients must be able to read their own writes"
        case .noAnswer: "check the logs of the server and of any gateway in front of it"
        }
    }

    // MARK: - Which rule a gateway follows

    private enum Rule {
        case readOnly
        case methods([String])
        case paths(String)
        case unknown
    }

    /// The gateway's rule, inferred from which operations were rejected and which succeeded.
    private var rule: Rule {
        guard let rows = coverage?.rows else { return .unknown }
        let refused = rows.filter { finding.operationIDs.contains($0.operationID) }
        let passed = rows.filter { row in row.seen.keys.contains { $0 < 300 } }
        let methods = Set(refused.map(\.method))
        guard !refused.isEmpty, !passed.isEmpty else { return .unknown }
        if methods.isDisjoint(with: passed.map(\.method)) {
            return methods.isSuperset(of: ["POST", "PUT", "DELETE"])
                || methods == ["POST"] && passed.allSatisfy { $0.method == "GET" }
                ? .readOnly : .methods(methods.sorted())
        }
        let folders = Set(refused.map { $0.path.split(separator: "/").prefix(3).joined(separator: "/") })
        guard folders.count == 1, let folder = folders.first,
            !passed.contains(where: { $0.path.hasPrefix("/\(folder)") })
        else { return .unknown }
        return .paths("/\(folder)")
    }

    /// The text of the gateway's error page without its tags, such as ` ("403 Forbidden nginx/1.22.1")`.
    private var page: String {
        guard let exchange = finding.exchange else { return "" }
        var text = ""
        var isTag = false
        let body = String(decoding: exchange.responseBody.bytes.prefix(2_000), as: UTF8.self)
        // The title is skipped, because the heading repeats it.
        for character in body.firstRange(of: "</title>").map({ body[$0.upperBound...] }) ?? body[...] {
            switch character {
            case "<": isTag = true
            case ">" where isTag:
                isTag = false
                text += " "
            case _ where !isTag: text.append(character)
            default: break
            }
        }
        let words = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return words.isEmpty ? "" : " (\"\(PlainText.short(PlainText.oneLine(SecretMask.masked(text: words)), 80))\")"
    }
}

extension GatewayFault {
    /// Returns one line that says what the gateway did to the exchange and how to fix it.
    package func words(for exchange: RecordedExchange) -> String {
        let text = GatewayText(self, Finding(exchange: exchange, fault: self), nil)
        return "\(text.label); \(text.advice)"
    }
}
