import ContractReport
import HTTPSyntax
import Scheduler0Client
import WireJSON

/// The response to a request that was built by hand instead of by the typed client.
struct RawResponse: Sendable {
    let status: Int
    let headers: [HeaderField]
    let body: [UInt8]
    let json: JSON?
    let source: Recorder.Recorded?

    init(_ response: TransportResponse, source: Recorder.Recorded? = nil) {
        (status, headers, body) = (response.status, response.headers, response.body)
        json = try? JSON.parse(response.body)
        self.source = source
    }

    /// The async task's ID in a 202 response. The 2024 server gives it only in `Location`.
    var taskID: String? { data.stringValue ?? header("Location")?.split(separator: "/").last.map { String($0) } }

    var data: JSON { json?["data"] ?? .null }

    /// Whether it has the API's envelope.
    var isFromAPI: Bool { json?["success"] != nil }

    /// Whether it is an error in a form of the user's document. Its `data` then has a message and no fields.
    var isDocumentedError: Bool { source?.exchange.isDocumentedError == true }

    /// Like `data`, but the whole body if there is no envelope, as a custom operation may have none.
    var content: JSON { json?["data"] ?? json ?? .string(text) }

    func header(_ name: String) -> String? { headers[name] }
}

/// The credentials for a raw request.
enum RawCaller {
    case nobody
    case client(Scheduler0)
    case headers([HeaderField])

    var headers: [HeaderField] {
        switch self {
        case .nobody: []
        case .client(let client):
            client.authentication.headers
                + (client.account.map { [HeaderField("X-Account-ID", String($0))] } ?? [])
        case .headers(let headers): headers
        }
    }
}

extension TestContext {
    /// Sends a request as it is. `path` is what follows `/api/v1`, with its query.
    func raw(
        _ method: String, _ path: String, _ body: JSON? = nil, text: String? = nil, as caller: RawCaller? = nil,
        contentType: String? = nil, isChunked: Bool = false, isDocumented: Bool = true
    ) async throws -> RawResponse {
        let bytes = text.map { Array($0.utf8) } ?? body?.serialized() ?? []
        var request = rawRequest(method, path, bytes, caller, contentType: contentType)
        if isChunked { request.headers.append(HeaderField("Transfer-Encoding", "chunked")) }
        let response = try await recorder.exchange(request, timeout: options.timeout, isDocumented: isDocumented)
        return RawResponse(response, source: recorder.last)
    }

    /// Sends a request so large that a gateway may reject it. It is left out of the report, because the response says
    /// nothing about the API.
    func oversized(
        _ method: String, _ path: String, headers: [HeaderField] = [], bodyBytes: Int = 0
    ) async throws -> RawResponse {
        var request = rawRequest(method, path, Array(repeating: UInt8(ascii: "x"), count: bodyBytes), nil)
        request.headers += headers
        return RawResponse(try await recorder.unrecorded(request, timeout: options.timeout))
    }

    /// Sends a GET that is left out of the report. It returns nil if there is no response.
    func probeByReading(_ path: String, as caller: RawCaller? = nil) async -> RawResponse? {
        await probe(rawRequest("GET", path, [], caller))
    }

    /// Like `probeByReading`, for any method. The request names neither a caller nor an account.
    func probeWithoutLogin(_ method: String, _ path: String, _ body: JSON? = nil) async -> RawResponse? {
        await probe(rawRequest(method, path, body?.serialized() ?? [], .nobody))
    }

    private func probe(_ request: TransportRequest) async -> RawResponse? {
        try? await RawResponse(recorder.send(request, options.timeout, isRecorded: false).response)
    }

    func rawRequest(
        _ method: String, _ path: String, _ body: [UInt8], _ caller: RawCaller?, contentType: String? = nil
    ) -> TransportRequest {
        var headers = (caller ?? .client(client)).headers
        // An operator's X-Account-ID must match the account in the path, or be absent. Read in source: server-behaviour
        // 9.1.
        if path.hasPrefix("/accounts/"), headers.contains(where: { $0.name == "Authorization" }),
            let account = path.split(separator: "/")[1].split(separator: "?").first.flatMap({ Int64($0) }),
            let index = headers.firstIndex(where: { $0.name == "X-Account-ID" })
        {
            headers[index].value = String(account)
        }
        return TransportRequest(
            method: method, url: "\(client.baseURL)/api/v1\(path)",
            headers: headers + [HeaderField("Content-Type", contentType ?? "application/json")], body: body)
    }

    /// Expects the response to have `status`, and warns if its message lacks `word`.
    @discardableResult
    func expect(_ answer: RawResponse, status: Int, _ word: String = "") throws(Mismatch) -> RawResponse {
        guard answer.status == status else {
            throw Mismatch(
                expected: "status \(status)", found: "\(answer.status)", about: .status(status), source: answer.source)
        }
        expectWording(answer.data.stringValue ?? answer.text, word, source: answer.source)
        return answer
    }
}
