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
    init(_ call: HTTPRequest, _ response: HTTPResponse, took: Duration) {
        self.call = call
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

    private var milliseconds: JSON { .double((took / .microseconds(10)).rounded() / 100) }

    /// Whether a filter names this path: whole, without `/api/v1`, or up to a `*` at its end.
    func isAt(_ path: String) -> Bool {
        let paths = [call.path, call.apiPath]
        if path.contains("{") { return call.matches(template: path) }
        return path.hasSuffix("*") ? paths.contains { $0.hasPrefix(path.dropLast()) } : paths.contains(path)
    }

    // MARK: As the control API shows it

    /// The mask for a row of a list, which would be slow if it read every body.
    private var maskOfHead: ExchangeMask {
        ExchangeMask(url: call.target, headers: call.headers.map { ($0.name, $0.value) }, bodies: [])
    }

    var summary: JSONObject {
        let checked = checked
        let faults = checked.request + violations
        let mask = faults.isEmpty && notes.hint == nil ? maskOfHead : ExchangeMask(recorded)
        let query = URLParts(requestTarget: call.target).query ?? ""
        return [
            "id": .int(id), "at": .string(notes.at.rfc3339()), "method": .string(call.sentMethod),
            "path": .string(mask.shown(call.path)), "query": .string(String(mask.shown("?\(query)").dropFirst())),
            "operation": operation.map(JSON.string) ?? .null, "status": status == 0 ? .null : .int(Int64(status)),
            "milliseconds": milliseconds, "fault": notes.fault.map(JSON.string) ?? .null,
            "differences": .array(differences.map(\.json)),
            "violations": .array(faults.map { $0.note(mask) }),
            "ignored": .array(checked.input.ignored.map(\.json)),
            "hint": notes.hint.map { JSON.string(mask.withoutRepetitions($0)) } ?? .null,
        ]
    }

    func whole(_ document: OpenAPIDocument) -> JSON {
        var object = summary
        let mask = ExchangeMask(recorded)
        let nearest = operation == nil ? document.lookalikes(method: call.method, path: call.path) : []
        object.append("nearest", .array(nearest.map(JSON.string)))
        object.append("request", .message(call.headers, call.body, mask))
        object.append("answer", .message(responseHeaders, responseBody, mask))
        object.append("curl", .string(CurlLine(mask.withoutRepetitions(recorded)).text))
        return .object(object)
    }

    var recorded: RecordedExchange {
        let host = call.headers["Host"] ?? "localhost"
        let isWhole = call.target.hasPrefix("http")
        return RecordedExchange(
            method: call.sentMethod, url: isWhole ? call.target : "http://\(host)\(call.target)",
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

extension Violation {
    fileprivate func note(_ mask: ExchangeMask) -> JSON {
        let isInResponse =
            switch location {
            case .status, .responseBody, .responseHeader: true
            case .value, .requestBody, .pathParameter, .queryParameter, .requestHeader, .cookie: false
            }
        let isBody = location == .requestBody || location == .responseBody
        let shown = SecretMask.shown(found: mask.withoutRepetitions(found), at: pointer)
        let sentence = "expected \(expected), found \(shown)"
        return [
            "in": isInResponse ? "answer" : "request", "pointer": .string(pointer),
            "sentence": .string(isBody ? sentence : "\(location): \(sentence)"),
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
        for (name, value) in headers { fields.add(header: name, mask.shown(value, ofHeader: name)) }
        let text = mask.shown(body: body)
        let json: JSON = body.isEmpty ? .null : (try? JSON.parse(text)) ?? .string(text)
        var message: JSONObject = ["headers": .object(fields), "body": json]
        if json.hasInexactNumber { message["text"] = .string(text) }
        return .object(message)
    }

    /// Whether a reader with 64-bit floats, such as a browser, may show other digits than were sent.
    private var hasInexactNumber: Bool {
        switch self {
        case .int(let number): number.magnitude > 1 << 53
        case .double, .bigNumber: true
        case .array(let elements): elements.contains(where: \.hasInexactNumber)
        case .object(let object): object.contains { $0.value.hasInexactNumber }
        case .null, .bool, .string: false
        }
    }
}
