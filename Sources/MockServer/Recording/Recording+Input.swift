import MockCore
import OpenAPIContract
import WireJSON

extension Recording.Action {
    /// Returns nil for an input that is not recorded.
    init?(_ input: WorldInput.Kind) {
        switch input {
        case .api(let request): self = .request(.api, request)
        case .sink(let request): self = .request(.sink, request)
        case .control(let call, let properties):
            guard properties.isRecorded else { return nil }
            self = .request(.control, HTTPRequest(repeating: call))
        case .webhook(let delivery): self = .webhook(id: delivery.id, url: delivery.url, body: delivery.body)
        case .tick: self = .tick
        }
    }

    /// The name of the snapshot that this step restores.
    var restoredSnapshot: String? {
        guard case .request(.control, let request) = self else { return nil }
        let segments = request.path.split(separator: "/")
        guard segments.count == 3, segments[0] == "snapshots", segments[2] == "restore" else { return nil }
        return PercentEncoding.decoded(segments[1])
    }
}

extension WorldInput.Kind {
    /// The `Host` of a request that is recorded. A world learns its addresses only from such requests, so that a replay
    /// learns the same ones.
    var recordedHost: String? {
        switch self {
        case .api(let request): request.header("Host")
        case .control(let call, let properties): properties.isRecorded ? call.host : nil
        case .sink, .webhook, .tick: nil
        }
    }
}

extension HTTPRequest {
    /// Rebuilds the HTTP request of a control call. Only the header `Host` is kept, so the admin token is not recorded.
    fileprivate init(repeating call: ControlCall) {
        let query = (call.parameters.json.objectValue ?? [:]).members
            .filter { !call.operation.pathTemplate.contains("{\($0.key)}") }
            .map { (name: $0.key, value: $0.value.stringValue ?? $0.value.text) }
        self.init(method: call.operation.method, path: call.path, query: query)
        if let host = call.host { headers.append(("Host", host)) }
        switch call.rawBody {
        case .bytes(let bytes): body = bytes
        case .file(let long): file = long
        }
    }
}
