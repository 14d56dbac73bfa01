import CivilTime
import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// A request to the API and its response.
struct RequestRow: LogRow {
    var id: Int64 = 0
    /// The request as the API sees it: its path has no `/worlds/<name>` prefix.
    let call: HTTPRequest
    let api: APIName
    /// This is false if the request was meant for `api`, but its path is outside it.
    let isInAPI: Bool
    /// The status that was sent, or 0 if no response was.
    let status: Int
    /// The status of the response, whether or not it was sent.
    let intendedStatus: Int
    let responseHeaders: Headers
    let responseBody: [UInt8]
    let operation: String?
    let notes: Notes
    let differences: [Difference]
    /// The response's violations of the OpenAPI document.
    let violations: [Violation]
    let took: Duration

    /// Encode `response` first, or the row will have no response body.
    init(_ request: APIRequest, _ response: HTTPResponse, took: Duration, isInAPI: Bool = true) {
        call = request.call
        api = request.api
        self.isInAPI = isInAPI
        responseHeaders = response.headers
        if case .bytes(let bytes) = response.encoded { responseBody = bytes } else { responseBody = [] }
        let isCutWhole = if case .cut = response.wireFault { responseBody.isEmpty } else { false }
        status = response.wireFault.hasStatus && !isCutWhole ? response.status : 0
        intendedStatus = response.status
        operation = response.operationID
        notes = response.notes
        differences = response.differences
        violations = response.violations
        self.took = took
    }

    var bytes: Int { 500 + call.memoryBytes + responseHeaders.memoryBytes + responseBody.count }

    /// Parses the request again, because the log does not keep the parsed body.
    var request: APIRequest { isInAPI ? APIRequest(call) : APIRequest(call, outside: api) }

    private var milliseconds: JSON { .double((took / .microseconds(10)).rounded() / 100) }

    /// Whether a filter names this path: whole, without `/api/v1`, or up to a `*` at its end.
    func isAt(_ path: String) -> Bool {
        let paths = [call.path, call.apiPath]
        if path.contains("{") { return call.matches(template: path) }
        return path.hasSuffix("*") ? paths.contains { $0.hasPrefix(path.dropLast()) } : paths.contains(path)
    }

    // MARK: JSON for the control API

    var summary: JSONObject {
        let masked = MaskedRequest(self)
        var row: JSONObject = [
            "id": .int(id), "at": .string(notes.at.rfc3339()), "method": .string(masked.method),
            "path": .string(masked.path), "query": .string(masked.query),
            "operation": operation.map(JSON.string) ?? .null, "status": status == 0 ? .null : .int(Int64(status)),
            "milliseconds": milliseconds, "fault": notes.fault.map(JSON.string) ?? .null,
            "differences": .array(differences.map(\.json)), "violations": .array(masked.violations.map(\.json)),
            "ignored": .array(masked.ignored.map(\.json)), "hint": masked.hint.map(JSON.string) ?? .null,
        ]
        let quirks = notes.quirks.map { quirk -> JSON in
            ["name": .string(quirk.name), "sentence": .string(quirk.facts.server)]
        }
        if !quirks.isEmpty { row["quirks"] = .array(quirks) }
        return row
    }

    /// The operations that a request to an unknown path or with a wrong method resembles.
    var nearest: [String] {
        // If the API's prefix is configurable, the path may be right and the world's setting wrong. The hint covers
        // that.
        guard operation == nil, request.operation == nil, isInAPI || !api.hasMovablePrefix else { return [] }
        return (try? api.contract)?.lookalikes(method: call.method, path: call.path) ?? []
    }

    var whole: JSON {
        var object = summary
        let exchange = recorded
        let mask = ExchangeMask(exchange)
        object.append("nearest", .array(nearest.map(JSON.string)))
        object.append("request", .message(call.headers, call.body, mask))
        object.append("answer", .message(responseHeaders, responseBody, mask))
        object.append("curl", .string(CurlLine(mask.withoutRepetitions(exchange)).text))
        return .object(object)
    }

    var recorded: RecordedExchange {
        let isWhole = call.target.hasPrefix("http")
        return RecordedExchange(
            method: call.sentMethod, url: isWhole ? call.target : call.origin + call.target,
            requestHeaders: call.headers.map { RecordedExchange.Field($0.name, $0.value) },
            requestBody: .whole(call.body), status: status,
            responseHeaders: responseHeaders.map { RecordedExchange.Field($0.name, $0.value) },
            responseBody: .whole(responseBody), durationMilliseconds: took / .milliseconds(1), startedAt: notes.at)
    }
}

extension Difference {
    fileprivate var json: JSON {
        [
            "name": .string(name), "in": "request", "pointer": .string(pointer),
            "sentence": .string(sentence),
        ]
    }
}

extension JSON {
    /// A request or response as the logs show it, with secrets masked. The body is JSON if it parses, null if it is
    /// empty, and otherwise a string.
    static func message(_ headers: some Sequence<(name: String, value: String)>, _ body: [UInt8], _ mask: ExchangeMask)
        -> JSON
    {
        var fields = JSONObject()
        for (name, value) in headers { fields.add(header: name, mask.masked(value, ofHeader: name)) }
        let text = mask.masked(body: body)
        let json: JSON = body.isEmpty ? .null : (try? JSON.parse(text)) ?? .string(text)
        var message: JSONObject = ["headers": .object(fields), "body": json]
        if json.hasInexactNumber { message["text"] = .string(text) }
        return .object(message)
    }

    /// Whether a reader with 64-bit floats, such as a browser, may show other digits than were sent.
    private var hasInexactNumber: Bool {
        if CallStack.isLow { return CallStack.extended { self.hasInexactNumber } }
        return switch self {
        case .int(let number): number.magnitude > 1 << 53
        case .double, .bigNumber: true
        case .array(let elements): elements.contains(where: \.hasInexactNumber)
        case .object(let object): object.contains { $0.value.hasInexactNumber }
        case .null, .bool, .string: false
        }
    }
}
