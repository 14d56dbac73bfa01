import HTTPSyntax
public import Scheduler0API
public import WireJSON

#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

/// The reason why a method of ``Scheduler0`` failed.
public enum Scheduler0Error: Error, Hashable, Sendable {
    /// The server returned an error response.
    case refused(Refusal)
    /// A redirect was not followed, because there were too many, its `Location` is not a usable URL, or it would take
    /// the credentials to another server than a leader.
    case redirected(to: String)
    /// The response does not have the form that the API promises. `reason` says what is wrong, and `body` holds the
    /// start of the response body.
    case undecodable(status: Int, reason: String, body: String)
    /// No complete response arrived. The string says why.
    case unreachable(String)
    /// A request exceeded the client's timeout, or an awaited task did not end within its limit.
    case timedOut(after: Duration)
    /// An awaited task has failed.
    case taskFailed(AsyncTask)
    case cancelled
    /// The base URL is not a valid http or https URL.
    case invalidBaseURL(String)

    /// An error response. Its status is 400 or more, unless the server sent `"success": false` with a 2xx status.
    public struct Refusal: Hashable, Sendable {
        public let status: Int
        /// The server's error message, taken from the response's `data` or, failing that, from the start of its body.
        public let message: String
        /// The response's `data` field, which is a string or an object. It is nil if the body has no such field.
        public let detail: JSON?
        /// This is set if the server accepted the jobs, and only the request that read their task failed. Do not create
        /// the jobs again, but pass this ID to ``Scheduler0/waitForJobs(ofTask:atMost:account:)``.
        public internal(set) var taskID: String?
        /// The response's headers. Comparisons ignore them, because some differ in every response.
        public let headers: [HeaderField]

        /// Makes an error response for a fake to throw. If `detail` is nil, it is the message, as in most responses.
        public init(
            status: Int, message: String, detail: JSON? = .none, headers: [HeaderField] = [], taskID: String? = nil
        ) {
            self.status = status
            self.message = message
            self.detail = detail ?? .string(message)
            self.headers = headers
            self.taskID = taskID
        }

        /// Returns the value of the first header with this name, such as `Retry-After`, ignoring case.
        public func header(_ name: String) -> String? { headers[name] }

        public static func == (left: Self, right: Self) -> Bool {
            (left.status, left.message, left.detail, left.taskID) == (
                right.status, right.message, right.detail, right.taskID
            )
        }

        public func hash(into hasher: inout Hasher) {
            hasher.combine(status)
            hasher.combine(message)
        }
    }

    static let noLocation = "nowhere"

    /// The ellipsis lets a report mask a secret that is cut there.
    fileprivate static func excerpt(of body: [UInt8]) -> String {
        String(decoding: body.prefix(300), as: UTF8.self) + (body.count > 300 ? "…" : "")
    }

    static func unexpected(_ response: TransportResponse, _ reason: String) -> Scheduler0Error {
        .undecodable(
            status: response.status, reason: reason, body: excerpt(of: response.body))
    }

    /// Returns this error with the task's ID added, if its case can carry one.
    func naming(task id: String) -> Scheduler0Error {
        switch self {
        case .refused(var refusal):
            refusal.taskID = id
            return .refused(refusal)
        case .unreachable(let reason): return .unreachable(reason + Self.remark(onTask: id))
        case .undecodable(let status, let reason, let body):
            return .undecodable(status: status, reason: reason + Self.remark(onTask: id), body: body)
        case .redirected, .timedOut, .taskFailed, .cancelled, .invalidBaseURL: return self
        }
    }

    private static func remark(onTask id: String) -> String { " (the jobs had been accepted as task \(id))" }

    /// The status of the response, if there was one.
    public var status: Int? {
        switch self {
        case .refused(let refusal): refusal.status
        case .undecodable(let status, _, _): status
        case .redirected, .unreachable, .timedOut, .taskFailed, .cancelled, .invalidBaseURL: nil
        }
    }
}

extension Scheduler0Error: CustomStringConvertible, LocalizedError {
    /// Supplies the text of `localizedDescription`.
    public var errorDescription: String? { description }

    public var description: String {
        switch self {
        case .refused(let refusal):
            "\(refusal.status): \(refusal.message.ifBlank("the response has no message"))"
                + (refusal.taskID.map(Self.remark) ?? "")
        case .redirected(Self.noLocation): "a redirect without a Location header"
        case .redirected(let place) where BaseURL(URLParts(place).origin) == nil:
            "a redirect to \(place), which is not a valid http or https URL"
        case .redirected(let place): "too many redirects, or one that must not get the credentials, to \(place)"
        case .undecodable(let status, let reason, let body): "\(status), but \(reason): \(body.ifBlank("it is empty"))"
        case .unreachable(let reason): "no response: \(reason)"
        case .timedOut(let limit): "the request or the awaited task did not finish within \(limit)"
        case .taskFailed(let task): "task \(task.requestID) failed: \(task.output.ifBlank("it has no output"))"
        case .cancelled: "cancelled"
        case .invalidBaseURL(let text): "\"\(text)\" is not an http or https URL"
        }
    }
}

extension String {
    fileprivate func ifBlank(_ replacement: String) -> String { allSatisfy(\.isWhitespace) ? replacement : self }
}

extension Scheduler0Error.Refusal {
    /// Parses an error response. Read in source: server-behaviour 0.2 (shapes of `data`).
    init(_ response: TransportResponse) {
        status = response.status
        detail = (try? JSON.parse(response.body))?["data"]
        message = Self.message(of: detail, response.body)
        headers = response.headers
    }

    private static func message(of detail: JSON?, _ body: [UInt8]) -> String {
        if let text = detail?.stringValue { return text }
        for key in ["message", "Message"] { if let text = detail?[key]?.stringValue { return text } }
        if let detail, !detail.isNull { return detail.text }
        return Scheduler0Error.excerpt(of: body)
    }
}
