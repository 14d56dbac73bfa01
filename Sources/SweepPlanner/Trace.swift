/// What one run of a test did in one world. Times are milliseconds since 1970 on the world's clock.
package struct Trace: Codable, Sendable {
    /// A call of a mocked API or of the control API.
    package struct Request: Codable, Sendable {
        package var operation: String
        /// The method and path template, such as `DELETE /jobs/{id}`; nil for a control call.
        package var route: String?
        /// The header `X-Mock-Caller`: `test`, or a place in the application.
        package var caller: String?
        /// Equal for requests with the same method, target and body.
        package var digest = 0
        /// The status that the server produced, also when the client never received it.
        package var status = 0
        package var isFaulted = false

        package init(operation: String, route: String? = nil, caller: String? = nil) {
            self.operation = operation
            self.route = route
            self.caller = caller
        }

        var isControl: Bool { route == nil }
        var succeeded: Bool { (200..<400).contains(status) }
        var isWrite: Bool { route?.hasPrefix("GET ") == false }
        package var isFromApplication: Bool { !isControl && caller != "test" }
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

    /// The most calls, jobs and run times that a trace keeps.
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
    /// Webhooks that the application accepted.
    package var webhooks = 0
    package var failedWebhooks = 0
    package var sinkWebhooks = 0
    package var setsClock = false
    package var setsFaults = false
    /// Whether the event of the variant took place.
    package var isApplied = false

    package init() {}

    /// The worlds of one test as one trace.
    init(merging worlds: [Trace]) {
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
        }
    }

    var fired: Int { firedByStop.reduce(0, &+) }

    /// How often the application's calls of a route were carried out.
    func carriedOut(_ route: String?) -> Int {
        calls.count { $0.route == route && $0.isFromApplication && $0.succeeded }
    }
}
