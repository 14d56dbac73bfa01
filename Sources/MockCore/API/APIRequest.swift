package import OpenAPIContract
package import WireJSON

/// Names one of the mocked APIs. The raw value is what `--api` takes.
package enum APIName: String, CaseIterable, Sendable {
    case scheduler0
    case flaskAPScheduler = "flask-apscheduler"
}

/// A request to a mocked API, with its route matched and its body parsed.
///
/// The handler, the faults and the reports all read it from here. Logs keep only `call`, which takes less memory.
package struct APIRequest: Sendable {
    package let call: HTTPRequest
    package let api: APIName
    package let match: Match
    /// This is nil if there is no body. Both real servers read a body as JSON whatever its Content-Type.
    let body: Result<JSON, JSONError>?

    /// This is nil if the API's OpenAPI document lacks the path or the method.
    package var operation: OpenAPIContract.Operation? {
        if case .operation(let operation, _) = match { operation } else { nil }
    }

    /// The body, if it is JSON.
    package var json: JSON? {
        guard case .success(let json) = body else { return .none }
        return json
    }
}
