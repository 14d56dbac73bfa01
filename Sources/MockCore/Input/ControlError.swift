package import WireJSON

/// An error response of the control API. `error` says what is wrong, and `hint` says what to do.
public struct ControlError: Error, Hashable, Sendable {
    public let status: Int
    public let error: String
    public internal(set) var hint: String
    /// The methods for the `Allow` header of a 405.
    private var allowed: [String] = []

    public init(status: Int, error: String, hint: String) {
        self.status = status
        self.error = error
        self.hint = hint
    }

    static func body(_ error: String, hint: String? = nil) -> ControlError {
        ControlError(status: 400, error: error, hint: hint ?? "GET /__admin/openapi.json describes every call")
    }

    /// The error for an unknown field or parameter. `word` is its name without the path, for the spelling suggestion.
    static func unknown(_ kind: String, _ name: String, nearestTo word: String? = nil, known: [String]) -> ControlError
    {
        let guess = Spelling.nearest(to: word ?? name, among: known).map { "did you mean \($0)? " } ?? ""
        let list = known.isEmpty ? "none is accepted here" : "expected one of \(known.joined(separator: ", "))"
        return ControlError(status: 400, error: "unknown \(kind) \"\(name)\"", hint: guess + list)
    }

    static func methodNotAllowed(_ method: String, allowed: [String]) -> ControlError {
        let list = allowed.joined(separator: ", ")
        var error = ControlError(status: 405, error: "\(method) is not allowed for this path", hint: "use \(list)")
        error.allowed = allowed
        return error
    }

    package static let superseded = ControlError(
        status: 409, error: "the world was reset, restored or loaded while this request was in progress",
        hint: "the request had no effect on the new contents; send it again if it still applies")

    static func missing(_ what: String, hint: String) -> ControlError {
        ControlError(status: 404, error: "\(what) does not exist", hint: hint)
    }

    /// Wraps an internal error of the mock as a 500, and a locked, full or lost database as a 503.
    package static func ours(_ error: any Error) -> ControlError {
        guard let failure = error as? DatabaseError, let problem = failure.storageProblem else {
            return ControlError(status: 500, error: "\(error)", hint: "this is an internal error of the mock")
        }
        let remedy = failure.isBusy ? "end that program's transaction" : "free some space"
        let hint = failure.isLostFile ? "nothing was changed" : "nothing was changed; \(remedy), and try again"
        return ControlError(status: 503, error: problem, hint: hint)
    }

    public var response: HTTPResponse {
        let allow = (name: "Allow", value: allowed.joined(separator: ", "))
        var response = HTTPResponse(
            status: status, headers: ControlResponse.headers + (allowed.isEmpty ? [] : [allow]),
            body: .json(["error": .string(error), "hint": .string(hint)]))
        // The error is also logged, because scripts often discard the response and would not notice it.
        if status < 500 { response.notes.hint = "\(error); \(hint)" }
        return response
    }
}

/// Responses of the control API are bare JSON, without the envelope of the API under test.
package enum ControlResponse {
    static let headers: Headers = [("Content-Type", "application/json")]

    package static func json(_ json: JSON, status: Int = 200) -> HTTPResponse {
        HTTPResponse(status: status, headers: headers, body: .json(json))
    }

    package static let done = HTTPResponse(status: 204, headers: [], body: .empty)
}
