/// What one run of a test did in one world, up to its first failure.
///
/// Times are milliseconds since 1970 on the world's clock.
package struct Trace: Codable, Sendable {
    /// A call of a mocked API or of the control API.
    package struct Request: Codable, Sendable {
        /// What a control call does.
        package enum Effect: String, Codable, Sendable { case runsJobs, readsWorld, readsRequests }

        package var operation: String
        /// The method and path template, such as `DELETE /jobs/{id}`; nil for a control call.
        package var route: String?
        /// The header `X-Mock-Caller`: `test`, or the lines of the application that led to the call.
        package var caller: String?
        /// A checksum that is equal for requests with the same method, target and body.
        package var digest = 0
        /// The status that the server produced, also when the client never received it.
        package var status = 0
        package var isFaulted = false
        package var effect: Effect?
        /// Whether the response contained a list with at least one row.
        package var hasRows: Bool?
        /// Whether the request created a job that is due within seconds.
        package var createsDueJob: Bool?
        /// Whether the request arrived while a webhook was being handled.
        package var isInWebhook: Bool?
        /// The quirks that would have changed its outcome.
        package var quirks: [String]?
        /// For a worker's report of executions, a checksum of each row's job, `uniqueId` and state.
        package var reportedRows: [Int]?

        package init(operation: String, route: String? = nil, caller: String? = nil) {
            self.operation = operation
            self.route = route
            self.caller = caller
        }

        var isControl: Bool { route == nil }
        /// Whether this is a control call with which a test checks the application, by running jobs or reading the
        /// world.
        var isCheck: Bool { effect == .runsJobs || effect == .readsWorld }
        var succeeded: Bool { (200..<400).contains(status) }
        var isWrite: Bool { route?.hasPrefix("GET ") == false }
        var method: String { String((route ?? "").prefix { $0 != " " }) }
        package var isFromApplication: Bool { !isControl && caller != "test" }
        package var isFromTest: Bool { !isControl && caller == "test" }

        var listsJobsOrExecutions: Bool {
            hasRows == true && [OperationID.listJobs, OperationID.listExecutions].contains(operation)
        }

        func meets(_ names: [String]) -> Bool { (quirks ?? []).contains(where: names.contains) }
    }

    /// A job that exists at the end of the run.
    package struct Job: Codable, Sendable {
        let spec: String
        let timezone: String
        let next: Int64?

        package init(spec: String, timezone: String, next: Int64?) {
            self.spec = spec
            self.timezone = timezone
            self.next = next
        }
    }

    /// The delivery that a variant made fail, or sent early.
    package struct ChosenDelivery: Codable, Sendable {
        package let retryMax: Int64
        package var wasAccepted = false
        /// Whether the retry came during the same advance of the clock, and so before the test could check the result.
        package var wasRetriedAtOnce = false

        package init(retryMax: Int64) { self.retryMax = retryMax }
    }

    /// The maximum number of calls, of jobs and of run times that a trace keeps.
    package static let limit = 2_000

    package var start: Int64 = 0
    package var startsFrozen = true
    package var calls: [Request] = []
    package var omittedCalls = 0
    package var jobs: [Job] = []
    package var jobCount = 0
    /// The time after each advance of the clock.
    package var stops: [Int64] = []
    /// The number of runs that each of those advances fired.
    package var firedByStop: [Int] = []
    /// The time of each run that sent a webhook.
    package var runs: [Int64] = []
    /// The number of webhooks that the application accepted.
    package var webhooks = 0
    package var failedWebhooks = 0
    package var sinkWebhooks = 0
    package var setsClock = false
    package var setsFaults = false
    /// Whether the event of the variant took place.
    package var isApplied = false
    /// Whether a webhook that the application accepted had a secret.
    package var hasSecret: Bool?
    /// The quirks that are on already, or that the user has switched off.
    package var fixedQuirks: [String]?
    package var chosenDelivery: ChosenDelivery?
    /// What the application did wrong under the variant, whether or not the test noticed.
    package var violation: String?
    /// The handler's failure, if it accepted a webhook and then responded to a second copy with an error.
    package var refusedRepeat: TestFailure?
    /// Whether a handler encountered a database error or a blocked event loop. In a test, merely running the handler on
    /// a second thread can cause either.
    package var hasThreadConflict: Bool?
    /// The handlers that failed, or got a webhook that the variant had changed. Each is named by its file and line, or
    /// by its method and path if the line is unknown.
    package var handlers: [String] = []
    /// Whether a webhook went to a URL, where no test package sees its handler.
    package var hasURLTarget: Bool?
    package var failedSelfChecks: [FailedSelfCheck] = []
    /// The test's first failure, if its package has reported it.
    package var failure: TestFailure?
    package var handlerRuns: [HandlerRun] = []
    /// The names of the calls that the test has declared with `must_succeed`.
    package var dependencies: [String] = []
    /// The method and path of each executor that has had a job, and of those that got a webhook. Sinks are left out.
    package var routes: [String] = []
    package var calledRoutes: [String] = []
    package var hosts: Hosts?
    /// The hosts whose webhooks were not sent, because the passing run had not called them.
    package var withheld: [String] = []

    package init() {}

    /// Combines the traces of one test's worlds.
    package init(merging worlds: [Trace]) {
        self = worlds.first ?? Trace()
        for world in worlds.dropFirst() {
            calls += world.calls
            jobs += world.jobs
            stops += world.stops
            firedByStop += world.firedByStop
            runs += world.runs
            for count in [\Trace.omittedCalls, \.jobCount, \.webhooks, \.failedWebhooks, \.sinkWebhooks] {
                self[keyPath: count] &+= world[keyPath: count]
            }
            setsClock = setsClock || world.setsClock
            setsFaults = setsFaults || world.setsFaults
            isApplied = isApplied || world.isApplied
            for flag in [\Trace.hasSecret, \.hasThreadConflict, \.hasURLTarget] where world[keyPath: flag] == true {
                self[keyPath: flag] = true
            }
            refusedRepeat = refusedRepeat ?? world.refusedRepeat
            failedSelfChecks += world.failedSelfChecks
            chosenDelivery = chosenDelivery ?? world.chosenDelivery
            violation = violation ?? world.violation
            failure = failure ?? world.failure
            handlerRuns += world.handlerRuns
            for list in [\Trace.dependencies, \.routes, \.calledRoutes, \.withheld, \.handlers] {
                self[keyPath: list] += world[keyPath: list]
            }
            hosts?.add(world.hosts ?? Hosts())
        }
    }

    var fired: Int { firedByStop.reduce(0, &+) }

    /// Whether the trace shows a problem that the rules have to judge even if the test has passed.
    package var showsProblem: Bool { violation != nil || refusedRepeat != nil || !lostRuns.isEmpty }

    var applicationCalls: [Request] { calls.filter(\.isFromApplication) }
    var testCalls: [Request] { calls.filter(\.isFromTest) }

    /// Whether the application retried the faulted request. It did if the next request is identical, or if it called
    /// that operation more often than in the passing run.
    func repeats(_ faulted: Request, unlike passing: Trace) -> Bool {
        let sent = applicationCalls.count { $0.operation == faulted.operation }
        if sent > passing.applicationCalls.count(where: { $0.operation == faulted.operation }) { return true }
        return calls.drop { !$0.isFaulted }.dropFirst().first?.digest == faulted.digest
    }

    /// Whether both traces end with the same number of jobs and the same number of fired runs.
    func hasSameWorld(as other: Trace) -> Bool { jobCount == other.jobCount && fired == other.fired }

    /// Whether the trace ends with the application sending one request again and again.
    func endsInLoop(unlike passing: Trace) -> Bool {
        let last = applicationCalls.suffix(5)
        return Set(last.map(\.digest)).count == 1 && calls.suffix(5).allSatisfy { !$0.isCheck }
            && applicationCalls.count { $0.route == last.last?.route }
                >= passing.applicationCalls.count { $0.route == last.last?.route } + 4
    }

    /// How often the application's calls of a route were carried out.
    func carriedOut(_ route: String?) -> Int {
        calls.count { $0.route == route && $0.isFromApplication && $0.succeeded }
    }
}
