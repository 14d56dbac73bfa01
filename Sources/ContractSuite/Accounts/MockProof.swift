import Scheduler0Client
import WireJSON

/// Decides whether the API under test is this mock, which makes destructive checks safe.
///
/// A response from `/__admin` proves nothing: a gateway can have a catch-all route, or send `/__admin` to a mock and
/// `/api/v1` to a real cluster. So marked requests go to the API, and the mock's request log must contain all of them.
struct MockProof {
    let client: Scheduler0
    let recorder: Recorder
    let timeout: Duration

    /// Requests that change nothing, covering the methods and path prefixes of the destructive operations.
    private static let requests = [
        ("GET", "/healthcheck"), ("GET", "/cluster/list-nodes"), ("POST", "/cluster/list-nodes"),
        ("GET", "/account/ai-settings"), ("GET", "/credentials"),
    ]

    func holds() async -> Bool {
        guard await control("health")?["status"] == "ok" else { return false }
        for (method, path) in Self.requests {
            guard await isServedByTheMock(method, "/api/v1" + path) else { return false }
        }
        return true
    }

    /// The quirks that the mock has on.
    func quirks() async -> Set<String> {
        Set(await control("differences")?["quirks"]?.arrayValue?.compactMap(\.stringValue) ?? [])
    }

    private func isServedByTheMock(_ method: String, _ path: String) async -> Bool {
        let query = "contractRun=\(recorder.runMark)"
        let caller: RawCaller = method == "GET" ? .client(client) : .nobody
        let request = TransportRequest(
            method: method, url: "\(client.baseURL)\(path)?\(query)", headers: caller.headers)
        guard let response = await recorder.tryRoute(request, timeout: timeout),
            let log = await control("requests?method=\(method)&path=\(path)&limit=100")?["requests"]?.arrayValue,
            let entry = log.last(where: { $0["query"]?.stringValue == query }), let id = entry["id"]?.intValue,
            entry["status"]?.intValue == Int64(response.status)
        else { return false }
        guard path.hasSuffix("/healthcheck") else { return true }
        // A gateway that mirrors traffic to a mock fills its log too, but returns the real cluster's response.
        let logged = await control("requests/\(id)")?["answer"]?["body"]?["data"]?["leaderAddress"]?.stringValue
        return logged != nil && logged == response.data["leaderAddress"]?.stringValue
    }

    private func control(_ path: String) async -> JSON? {
        let request = TransportRequest(method: "GET", url: "\(recorder.controlURL)/\(path)", headers: [])
        // Never retried: a gateway's 503 for `/__admin` must not end the run.
        guard let response = try? await recorder.once(request, timeout: timeout), response.status == 200 else {
            return nil
        }
        return try? JSON.parse(response.body)
    }
}
