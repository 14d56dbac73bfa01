/// A client for a Scheduler0 server.
///
/// ```swift
/// let scheduler0 = try Scheduler0(
///     baseURL: "http://127.0.0.1:7070", authentication: .key("api-key", secret: "api-secret"), account: 123)
/// let project = try await scheduler0.createProject(
///     ProjectCreate(name: "Reports", description: "Nightly reports", createdBy: "me"))
/// ```
///
/// Each operation of the API is a method that is named after its operation ID in the OpenAPI document. These methods
/// throw ``Scheduler0Error``. Their parameter `account` overrides the client's account for that one request.
public struct Scheduler0: Sendable {
    /// The server's URL, without a trailing slash and without `/api/v1`.
    public let baseURL: String
    public var authentication: Authentication
    /// The default account, which is sent in the header `X-Account-ID` unless a method is given another.
    public var account: Int64?
    /// The time limit for one request and its response. Each retry and each redirect gets the full time again.
    public var timeout: Duration
    /// By default, a failed request is not retried.
    public var retries: RetryPolicy
    /// The maximum number of redirects that a request follows.
    ///
    /// A follower node redirects writes to its leader with 301 or 302. Unlike most HTTP libraries, this client keeps
    /// the method, query and body. Only such a write, with its path unchanged, takes the credentials to another origin,
    /// and never from https to http.
    public var redirectLimit = 2
    /// The contract suite turns this off. It reports a wrong response itself, under a cause that baselines name.
    package var checksResponseShapes = true
    package var transport: any Transport

    /// - Parameters:
    ///   - baseURL: The server's URL, such as `http://127.0.0.1:7070`. Include a path if the API is served under one.
    ///   - transport: Sends the requests. The default uses HTTP, and shares its connections within this process.
    /// - Throws: ``Scheduler0Error/invalidBaseURL(_:)``.
    public init(
        baseURL: String, authentication: Authentication = .none, account: Int64? = nil,
        timeout: Duration = .seconds(60), retries: RetryPolicy = .none, transport: (any Transport)? = nil
    ) throws(Scheduler0Error) {
        guard let url = BaseURL(baseURL) else { throw .invalidBaseURL(baseURL) }
        self.baseURL = url.text
        self.authentication = authentication
        self.account = account
        self.timeout = timeout
        self.retries = retries
        self.transport = transport ?? HTTPTransport.shared
    }

    /// Returns a copy of this client that uses other credentials and, if `account` is given, another account.
    public func authenticated(by authentication: Authentication, account: Int64? = nil) -> Scheduler0 {
        var copy = self
        copy.authentication = authentication
        copy.account = account ?? self.account
        return copy
    }
}
