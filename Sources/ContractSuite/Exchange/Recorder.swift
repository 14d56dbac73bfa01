import CivilTime
import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Carries every request of the suite, validates every response, and keeps the report.
final class Recorder: Transport {
    struct Recorded: Sendable {
        var exchange: RecordedExchange
        var operationID: String?
        var json: JSON?
    }

    /// What was seen since a check began.
    struct Seen: Sendable {
        var findings: [Finding] = []
        /// The messages that are worded differently. They do not end the check.
        var warnings: [Finding] = []
        /// The fields of rows that have another value than expected. They do not end the check either.
        var changedFields: [Mismatch] = []
        /// What has kept the check from going on. It is one of `findings`, and explains the check's error.
        var obstacle: (finding: Finding, message: String)?
        /// A gateway's interference, which may explain a failed check even if the response was valid.
        var suspect: Finding?
        /// The scope for which a request got a 403, if the user's key is known to lack it.
        var missingScope: Scope?
        /// Why the check's outcome means nothing, whether it passes or fails.
        var skipReason: String?
        /// Why the account gets no more answers from a model. A check that fails is then skipped.
        var exhaustion: String?
        /// Whether a list request had to be repeated with `limit` and `offset`.
        var addedPaging = false
        /// Whether the check is of a route that a gateway may block or have no server for. That is then no outage.
        var routeMayBeAbsent = false
        /// Whether a write that named a URL on loopback was refused.
        var hasRefusedLoopbackWrite = false
    }

    struct State {
        var report: Report
        var pace: Pace
        var permissions: Permissions
        var last: Recorded?
        var seen = Seen()
        var secrets: [Secret] = []
        /// The scopes that the user's key is known to lack. Checks that need them are skipped.
        var excused: (scopes: Set<Scope>, key: String)?
        /// A cache that has been seen to serve stale responses.
        var hiddenCache: GatewayFault?
        /// Requests that a gateway has refused, and that will be sent again.
        var refusals: [Finding] = []
        /// The reason why the run must end early, if there is one.
        var end: String?
        /// Whether an async task has not ended in time, after which the suite waits for no other.
        var hasStalledTask = false
        /// Whether the execution log has stayed empty, after which the suite waits for it only briefly.
        var hasStalledLog = false
        /// Whether the server's dates have stayed the same for a second, after which no update waits for a later one.
        var hasStoppedClock = false
        /// Whether a counter has shown a write late, after which the suite lets counters settle.
        var hasLaggingCounter = false
        var counterWrites = CounterWrites()
        /// The result for each custom value that has been watched.
        var changesByItself: [String: Bool] = [:]
        /// The custom values that have grown at two updates in a row.
        var growsAtUpdates: Set<String> = []
        /// The old and the new value of each custom field that an update was allowed to change.
        var firstChanges: [String: String] = [:]
        /// The custom fields that an update has set, and that the server has then returned.
        var fieldsReadBack: Set<String> = []
        /// The world of the mock to which the run's requests go.
        var mockCopy: MockCopy?
        var mocksQuirks: Set<String> = []
        /// Whether the server refuses webhook URLs on loopback, or nil if the run has had no reason to find out.
        var refusesLoopback: Bool?
        var guarded = RowGuard.Memory()
        var created = CreatedRows()
        var credentials = IssuedCredentials()
        /// Other changes that could not be undone.
        var notUndone: [String] = []
        var aftermath = Aftermath()
        var routes = MissingRoutes()
        var availability = Availability()
        /// Operations that must not be sent, each with the reason.
        var withheld: [String: String] = [:]
    }

    /// A value that may appear only in the response that created it.
    struct Secret {
        let value: String
        let name: String
    }

    let operations: MatchedOperations
    let target: SuiteTarget
    let inner: any Transport
    let validator: ResponseValidator
    let errorForms: ErrorForms
    let state: Mutex<State>
    /// Identifies this run in the names of its rows. It is the start time in milliseconds, in hexadecimal.
    let runMark: String
    let userAgent: String
    /// The longest to wait for a server that keeps rejecting a request with `Retry-After`.
    let maximumWait: Duration
    let wall: @Sendable () -> Instant

    /// The start of the `createdBy` of every run's rows.
    static let anyAuthor = "contract suite"

    /// The `createdBy` of this run's rows.
    var author: String { "\(Self.anyAuthor) \(runMark)" }

    init(
        operations: MatchedOperations, source: JSON?, target: SuiteTarget, options: SuiteOptions,
        wall: @escaping @Sendable () -> Instant
    ) {
        let startedAt = wall()
        self.wall = wall
        userAgent = options.userAgent
        maximumWait = options.maximumWait
        self.operations = operations
        self.target = target
        inner = target.transport ?? HTTPTransport.shared
        validator = ResponseValidator(operations)
        errorForms = ErrorForms(operations.usersDocument)
        runMark = String(startedAt.milliseconds, radix: 16)
        let document = operations.usersDocument
        var report = Report(
            kind: .suite, target: target.baseURL, document: document,
            coverage: Coverage(of: document, source: source), startedAt: startedAt)
        report.minimumCoverage = options.minimumCoverage
        report.operationNames = operations.names
        report.baseline = options.baseline
        report.knownDeviations = ExpectedQuirks(options).deviations
        let pace = Pace(rate: options.rate, maximumWait: options.maximumWait)
        state = Mutex(State(report: report, pace: pace, permissions: Permissions(options, target)))
    }

    // MARK: - Checks

    func beginCheck() { state.withLock { $0.seen = Seen() } }

    func endCheck() -> Seen {
        state.withLock { state in
            defer { state.seen = Seen() }
            return state.seen
        }
    }

    /// The result of `work`; nil if it fails for a route that the server does not have. The check then continues.
    func ifRouted<Value>(_ work: () async throws -> Value) async throws -> Value? {
        do { return try await work() } catch {
            guard state.withLock({ $0.seen.skipReason }) == SkipReason.missingRoute else { throw error }
            state.withLock { $0.seen.skipReason = nil }
            return nil
        }
    }

    /// Reports the current check as skipped, for one that returns before its assertions.
    func skipCheck(because reason: String) { state.withLock { $0.seen.skipReason = reason } }

    /// A violation in the latest exchange. A report has one finding for each `cause`, however many checks meet it.
    func finding(cause: String, _ message: String, advice: String) -> Finding {
        var finding = Finding(.response, cause: cause, message: message, advice: advice, severity: .violation)
        finding.exchange = last?.exchange
        finding.operationID = last?.operationID
        return finding
    }

    /// Gives the current check a finding that does not end it.
    func addToCheck(_ finding: Finding) { state.withLock { $0.seen.findings.append(finding) } }

    /// Forgets the current check's findings of one cause, which is the subject of another check.
    func ignore(cause: String) { state.withLock { $0.seen.findings.removeAll { $0.cause.id == cause } } }

    /// Forgets that the latest response violates the document or comes from a gateway. The current check allows that.
    func ignoreLastResponse() {
        state.withLock { state in
            let exchange = state.last?.exchange
            state.seen.findings.removeAll { $0.exchange == exchange && $0.expectation == nil }
            if state.seen.suspect?.exchange == exchange { state.seen.suspect = nil }
        }
    }

    /// Gives the current check a finding about the latest exchange, and returns the error with which to end the check.
    func obstruct(cause: String, _ message: String, advice: String, expectation: Finding.Expectation? = nil)
        -> TransportError
    {
        var finding = finding(cause: cause, message, advice: advice)
        finding.expectation = expectation
        state.withLock { state in
            state.seen.findings.append(finding)
            state.seen.obstacle = (finding, message)
        }
        return .unreachable(message)
    }

    /// For a check of what an update stores. Which row the update returns is the subject of another check.
    func ignoreReturnedRow() {
        state.withLock { state in
            state.seen.findings.removeAll { finding in
                guard case .requestedRow = finding.expectation?.subject else { return false }
                return finding.exchange?.method == "PUT"
            }
        }
    }

    /// Whether a known deviation or the baseline excuses this finding of a check.
    func isExcused(_ finding: Finding, in check: Check) -> Bool {
        state.withLock { $0.report.excuses(finding, in: FormerTitles.added(to: check)) }
    }

    /// For a check of the default page, which must not pass because the suite filled in the defaults.
    func skipIfPagingWasAdded() {
        state.withLock { if $0.seen.addedPaging { $0.seen.skipReason = "the server requires limit and offset" } }
    }

    /// The most recent exchange.
    var last: Recorded? { state.withLock { $0.last } }

    /// Why the run has to end; nil while it goes on.
    var end: String? { state.withLock { $0.end } }

    // MARK: - What is known of the server

    var permissions: Permissions { state.withLock { $0.permissions } }

    /// From now on no response may contain `value`.
    func keepSecret(_ value: String, _ name: String) {
        guard value.utf8.count >= 8 else { return }
        state.withLock { $0.secrets.append(Secret(value: value, name: name)) }
    }

    /// From now on, a check that fails because `key` lacks one of these scopes is skipped.
    func excuse(_ scopes: Set<Scope>, of key: String) { state.withLock { $0.excused = (scopes, key) } }

    /// Attributes to this cache the failure of every later check that reads, because a stale response could explain it.
    func suspect(_ cache: GatewayFault) { state.withLock { $0.hiddenCache = cache } }

    // MARK: - Report

    func add(_ check: Check, _ findings: [Finding]) -> Check {
        state.withLock { state in
            state.availability.note(findings)
            return state.report.add(FormerTitles.added(to: check), findings)
        }
    }

    /// Adds what was found outside any check.
    func addRest() {
        let findings = endCheck().findings
        state.withLock { state in
            state.availability.note(findings)
            for finding in findings { state.report.add(finding) }
        }
    }

    func change(_ body: (inout sending Report) -> Void) { state.withLock { body(&$0.report) } }

    /// The current minimum time between two requests, which rate limiting may have raised.
    var interval: Duration { state.withLock { $0.pace.interval } }

    var report: Report { state.withLock { $0.report } }
}
