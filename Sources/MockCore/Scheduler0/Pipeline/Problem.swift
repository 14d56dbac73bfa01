import WireJSON

/// An error response, together with the ways in which the real server's differs from the documented one.
/// `ErrorResponses.swift` lists them.
struct Problem: Error, Equatable {
    let status: Int
    let message: String
    /// Selects a hint for the logs, which is not sent to the client.
    let advice: ErrorHint?
    /// An object that replaces the message in `data`.
    var object: JSON?
    /// An object that replaces the message only under the quirk `error-objects`. Read in source: server-behaviour 0.2.
    private(set) var realServerBody: JSON?
    /// The real server's status and message, if they differ from the documented ones.
    private(set) var realServerError: RealServerError?
    /// The methods for the `Allow` header of a 405.
    var allowed: [String]?
    /// A second error message, which the real server appends because its handler continues.
    /// Read in source: server-behaviour 0.3.
    var second: String?

    struct RealServerError: Equatable {
        let quirk: Quirk
        let status: Int
        let message: String
    }

    init(_ status: Int, _ message: String, advice: ErrorHint? = nil) {
        self.status = status
        self.message = message
        self.advice = advice
    }

    /// Adds the status, and optionally the message, that the real server returns instead.
    func answered(_ status: Int, _ message: String? = nil, under quirk: Quirk) -> Problem {
        var problem = self
        problem.realServerError = RealServerError(quirk: quirk, status: status, message: message ?? self.message)
        return problem
    }

    /// Adds the object that the real server returns when it serialises the Go error instead of its message.
    func withRealServerBody(_ object: JSON) -> Problem {
        var problem = self
        problem.realServerBody = object
        return problem
    }

    /// Adds the real server's own error object, which has the fields `Message` and `Type`.
    var withType: Problem { withRealServerBody(["Message": .string(message), "Type": .int(Int64(status))]) }
}

extension Problem {
    /// Describes this error as the real server's response.
    var realBehaviour: String {
        if self == .noAnswer { return "the real server closes the connection without a response" }
        return "the real server returns \(realServerError?.status ?? status): \(realServerError?.message ?? message)"
    }

    func response(under quirks: Set<Quirk>) -> HTTPResponse {
        if self == .noAnswer { return .silence }
        if let allowed {
            // HEAD works where GET does.
            let methods = allowed.contains("GET") ? Set(allowed).union(["HEAD"]).sorted() : allowed
            let allow = (name: "Allow", value: methods.joined(separator: ", "))
            return HTTPResponse(status: status, headers: quirks.contains(.noAllowHeader) ? [] : [allow], body: .empty)
        }
        if let realServerError, quirks.contains(realServerError.quirk) {
            return .failure(.string(realServerError.message), status: realServerError.status)
        }
        let data = object ?? (quirks.contains(.errorObjects) ? realServerBody : nil) ?? .string(message)
        let response = HTTPResponse.failure(data, status: status)
        guard let second, quirks.contains(.doubleBody) else { return response }
        return response.followed(by: .failure(.string(second), status: status))
    }
}

extension HTTPResponse {
    /// Closes the connection without sending a response.
    fileprivate static var silence: HTTPResponse {
        var response = HTTPResponse(status: Problem.noAnswer.status, body: .empty)
        response.wireFault = .cut(bytes: 0)
        response.notes.isBeyondTheDocument = true
        return response
    }

    /// Concatenates two JSON bodies under the first status, as the real server does when a handler continues after its
    /// error response.
    /// Read in source: server-behaviour 0.3 and 2.6.
    func followed(by second: HTTPResponse) -> HTTPResponse {
        let text = String(decoding: bodyBytes() + second.bodyBytes(), as: UTF8.self)
        var both = HTTPResponse(status: status, headers: headers, body: .text(text))
        both.notes.isBeyondTheDocument = true
        return both
    }
}
