import OpenAPIContract

/// A request outside every prefix that resembles a request to one of the APIs, so its client has a wrong base URL.
package struct MisdirectedRequest {
    package let api: APIName
    package let hint: String

    /// - Parameter flaskPrefix: The prefix under which the request's world serves the Flask-APScheduler API.
    package init?(_ call: HTTPRequest, flaskPrefix: String) {
        let hasScheduler0Login = ["X-API-Key", "X-Account-ID", "X-Peer"].contains { call.headers[$0] != nil }
        // Both APIs have `/jobs`, so a base URL that lacks all or half of `/api/v1` is taken for Scheduler0's.
        if !hasScheduler0Login, let used = APIName.flaskAPScheduler.movedPrefix(of: call),
            !used.isEmpty, !used.hasSuffix("/v1")
        {
            api = .flaskAPScheduler
            hint =
                "the prefix of the \(api.title) API is \(flaskPrefix); to serve it at \(used), set flask_prefix in "
                + "pytest, SCHEDULER0_MOCK_FLASK_PREFIX or --flask-prefix"
        } else if let nearest = (try? Scheduler0.contract)?.lookalikes(method: call.method, path: call.path).first {
            api = .scheduler0
            hint = "the API is at \(Scheduler0.pathPrefix): did you mean \(nearest)"
        } else {
            return nil
        }
    }
}
