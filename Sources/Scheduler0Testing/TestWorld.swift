public import Foundation
import OpenAPIContract

/// A test's isolated copy of the mock, with its own data, clock and logs. `withWorld` makes one.
///
/// Its methods throw ``Failure``, with the server's message and hint.
public struct TestWorld: Sendable {
    /// Why a request to the mock failed, or why the mock fails a test.
    public struct Failure: LocalizedError, CustomStringConvertible {
        public let description: String
        /// The status of the control API's response, if that is the cause.
        public let status: Int?

        public var errorDescription: String? { description }

        init(_ description: String, status: Int? = nil) {
            self.description = description
            self.status = status
        }
    }

    /// The base URL for an SDK, without `/api/v1`.
    public var baseURL: String { control.baseURL }
    /// The credentials for a client that you create yourself with ``baseURL``.
    public let login: Login
    /// A client for the test's own requests. A sweep injects no faults into them.
    public let api: Scheduler0

    let control: ControlClient
    let test: TestIdentity
    let options: Options
    let receiver = WebhookReceiver()
    private let applicationClient: Scheduler0

    init(_ control: ControlClient, login: Login, test: TestIdentity, options: Options) throws {
        func client(_ transport: any Transport) throws -> Scheduler0 {
            try Scheduler0(
                baseURL: control.baseURL, authentication: login.authentication, account: login.accountID,
                transport: transport)
        }
        self.control = control
        self.login = login
        self.test = test
        self.options = options
        // Connections are not shared between worlds, because a fault can leave one broken.
        applicationClient = try client(HTTPTransport())
        api = try client(OwnRequests(control: control))
    }

    /// A client for the application under test, logged in with the seed's first credential or else as the operator.
    ///
    /// It has the SDK's defaults: a timeout of 60 s, and no retry policy.
    public func client() -> Scheduler0 { applicationClient }

    /// The same client with another transport, such as the one that the application uses in production.
    public func client(transport: any Transport) -> Scheduler0 {
        var client = applicationClient
        client.transport = transport
        return client
    }

    /// Sends any request of the control API, and returns the body of its response; null if it has none.
    ///
    /// - Parameter path: What follows `/__admin/`, with its query, as it stands in a URL.
    @discardableResult
    public func call(_ method: String, _ path: String, _ body: JSON? = nil) async throws -> JSON {
        try await control.call(method, path, body)
    }

    // MARK: - Time

    /// The world's time. Give this method to an application that computes dates.
    public func now() async throws -> Date {
        let clock = try await call("GET", "clock")
        guard let now = clock["now"]?.stringValue.flatMap({ Timestamp(text: $0).date }) else {
            throw Failure("GET clock returned no time: \(clock)")
        }
        return now
    }

    /// Stops the clock at `date`. An overdue job then runs once; use ``advance(to:)`` to get every run.
    public func freeze(at date: Timestamp) async throws {
        try await call("PUT", "clock", ["mode": "frozen", "now": .string(date.text)])
    }

    /// Moves the clock, runs every job that becomes due, and returns when all webhooks have completed.
    ///
    /// It throws if the clock is not frozen.
    @discardableResult
    public func advance(by span: Span) async throws -> Advance {
        try await control.read("POST", "clock/advance", ["by": .duration(span)])
    }

    /// Like ``advance(by:)``, up to a date. It throws if the date is before the world's time.
    @discardableResult
    public func advance(to date: Timestamp) async throws -> Advance {
        try await control.read("POST", "clock/advance", ["to": .string(date.text)])
    }

    /// Like ``advance(by:)``. With `waitForWorkers`, the clock stays at each run of a local executor until its result
    /// is reported, for at most the webhook timeout.
    @discardableResult
    public func advance(by span: Span, waitForWorkers: Bool) async throws -> Advance {
        try await control.read(
            "POST", "clock/advance", ["by": .duration(span), "waitForWorkers": .bool(waitForWorkers)])
    }

    /// Like ``advance(by:waitForWorkers:)``, up to a date.
    @discardableResult
    public func advance(to date: Timestamp, waitForWorkers: Bool) async throws -> Advance {
        try await control.read(
            "POST", "clock/advance", ["to": .string(date.text), "waitForWorkers": .bool(waitForWorkers)])
    }

    /// Runs a job now, without changing its schedule.
    ///
    /// A failed run is not retried. The call throws for a job of a local executor, or if the quota is used up.
    @discardableResult
    public func run(_ job: JobID) async throws -> Run {
        try await control.read("POST", "jobs/\(PercentEncoding.segment(job.description))/run")
    }

    // MARK: - Faults

    /// Switches a fault on, in place of an earlier one of the same name.
    public func fault(_ fault: Fault) async throws {
        try await call("PUT", "faults/\(PercentEncoding.segment(fault.name))", .object(fault.parameters))
    }

    /// Switches all faults off.
    public func endFaults() async throws { try await call("DELETE", "faults") }

    // MARK: - Lists

    /// The jobs of all accounts.
    public func jobs() async throws -> [ScheduledJob] { try await control.list("jobs") }

    /// What clients sent to the API, oldest first.
    public func requests() async throws -> [Request] { try await control.list("requests") }

    /// The attempts to deliver a webhook, oldest first, including those that a fault kept from being sent.
    public func deliveries() async throws -> [Delivery] { try await control.list("deliveries") }

    /// Where the real server would have behaved differently so far.
    public func differences() async throws -> [Difference] {
        try await (call("GET", "differences")["differences"] ?? []).decoded()
    }
}

/// Tells a sweep that the requests are the test's, and not the application's.
private struct OwnRequests: Transport {
    let control: ControlClient
    private let http = HTTPTransport()

    func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse {
        do { try await control.reportFailure() } catch { throw .unreachable("\(error)") }
        var request = request
        request.headers.append(HeaderField("X-Mock-Caller", "test"))
        return try await http.exchange(request, timeout: timeout)
    }
}
