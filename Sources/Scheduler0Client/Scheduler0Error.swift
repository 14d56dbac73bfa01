import HTTPSyntax
public import Scheduler0API
public import WireJSON

#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

/// Why a call has no response.
public enum Scheduler0Error: Error, Hashable, Sendable {
    /// The server said no.
    case refused(Refusal)
    /// A redirect was not followed, because there were too many or its `Location` is not a usable URL.
    case redirected(to: String)
    /// The response is not what the API promises: what is wrong with it, and its first bytes.
    case undecodable(status: Int, reason: String, body: String)
    /// No response, or half of one.
    case unreachable(String)
    /// A request has outlasted the client's timeout, or a task the time that was allowed for it.
    case timedOut(after: Duration)
    /// A task that was waited for has ended badly.
    case taskFailed(AsyncTask)
    case cancelled
    /// No http or https URL.
    case invalidBaseURL(String)

    /// A response with a status of 400 or more.
    public struct Refusal: Hashable, Sendable {
        public let status: Int
        /// What the server said, wherever in its `data` it stands.
        public let message: String
        /// `data` as it came: a text, or an object with more than the message; nil when the body is no envelope.
        public let detail: JSON?
        /// Set if the server had accepted the jobs, and refused only a read of their task. Do not create them again:
        /// pass this to ``Scheduler0/waitForJobs(ofTask:atMost:account:)``.
        public internal(set) var taskID: String?
    }

    static let noLocation = "nowhere"

    static func unexpected(_ response: TransportResponse, _ reason: String) -> Scheduler0Error {
        .undecodable(
            status: response.status, reason: reason, body: String(decoding: response.body.prefix(300), as: UTF8.self))
    }

    /// The same case, with the task's ID if the case has room for it.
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
    /// What `localizedDescription` says.
    public var errorDescription: String? { description }

    public var description: String {
        switch self {
        case .refused(let refusal):
            "\(refusal.status): \(refusal.message.ifBlank("the response has no message"))"
                + (refusal.taskID.map(Self.remark) ?? "")
        case .redirected(Self.noLocation): "a redirect without a Location header"
        case .redirected(let place) where BaseURL(URLParts(place).origin) == nil:
            "a redirect to \(place), which is not a valid http or https URL"
        case .redirected(let place): "too many redirects, the last to \(place)"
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
    /// Reads a response of 400 or more. Read in source: server-behaviour 0.2 (shapes of `data`).
    init(status: Int, body: [UInt8]) {
        let detail = (try? JSON.parse(body))?["data"]
        self.init(status: status, message: Self.message(of: detail, body), detail: detail)
    }

    private static func message(of detail: JSON?, _ body: [UInt8]) -> String {
        if let text = detail?.stringValue { return text }
        for key in ["message", "Message"] { if let text = detail?[key]?.stringValue { return text } }
        if let detail, !detail.isNull { return detail.text }
        return String(decoding: body.prefix(300), as: UTF8.self)
    }
}
