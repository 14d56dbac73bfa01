import ContractReport
import NIOCore
import NIOHTTP1
import OpenAPIContract
import WireJSON

/// A response that the proxy gives itself.
struct LocalResponse {
    static let violationsHeader = "X-Contract-Violations"

    var status: Int
    var headers: HTTPHeaders
    var body: [UInt8]

    init(status: Int, contentType: String, body: [UInt8]) {
        self.status = status
        headers = ["Content-Type": contentType]
        self.body = body
    }

    init(status: Int, json: JSON) {
        self.init(status: status, contentType: "application/json", body: json.serialized())
    }

    /// Reports a failure of the target in the API's envelope, so that an SDK shows the message like a server error.
    static func upstream(_ fault: UpstreamFault, target: ProxyTarget) -> LocalResponse {
        var answer = LocalResponse(
            status: fault.status,
            json: [
                "data": .string("contract proxy: \(target.text): \(fault.found)"), "success": false,
            ])
        answer.headers.add(name: violationsHeader, value: "1")
        return answer
    }

    /// The 502 that replaces the response to an exchange that violates the contract.
    static func violation(_ checked: CheckedExchange, _ exchange: RecordedExchange) -> LocalResponse {
        var faults = (checked.response + checked.request).map(\.description)
        if let undocumented = checked.undocumented {
            faults.append("expected \(undocumented.expected), found \(undocumented.found)")
        }
        let mask = ExchangeMask(exchange)
        let masked = faults.map { mask.masked($0) }
        let call = "\(exchange.method) \(mask.masked(exchange.path))"
        let message = "contract proxy: \(call) returned \(exchange.status ?? 0): \(masked.first ?? "")"
        var answer = LocalResponse(
            status: 502,
            json: [
                "data": .string(message), "success": false,
                "status": .int(Int64(exchange.status ?? 0)),
                "violations": .array(masked.map { .string($0) }),
            ])
        answer.headers.add(name: violationsHeader, value: String(checked.faultCount))
        return answer
    }
}
