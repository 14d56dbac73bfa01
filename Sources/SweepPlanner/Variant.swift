package import CivilTime

/// One event under which a passing test is run again.
package enum Variant: Hashable, Sendable {
    /// An event at the application's `number`-th call of an operation.
    case request(event: String, operation: String, number: Int)
    /// A fault of the catalogue on the `number`-th run or webhook.
    case work(fault: String, number: Int)
    case test(TestEvent)
    /// These quirks are on; nil stands for all. With `sparesTest` they are off for the test's own calls.
    case realServer(quirks: [String]?, sparesTest: Bool = false)
    case start(CalendarEvent, Instant)

    /// An event that is not tied to one call.
    package enum TestEvent: String, CaseIterable, Sendable {
        /// The first successful webhook of each job is delivered again.
        case webhookTwice = "webhook-twice"
        /// The first webhook of each job is delivered twice at once.
        case webhookOverlap = "webhook-overlap"
        /// The first webhook to each URL is also sent with a wrong secret, and with none.
        case wrongSecret = "wrong-secret"
        case deliveryFails = "delivery-fails"
        /// The application's lists begin with more than a page of other people's jobs, or their executions.
        case otherJobs = "other-jobs"
        /// The same with one job, to find out whether it is the number that matters.
        case oneOtherJob = "one-other-job"
    }

    package static let responseLost = "response-lost"
    package static let transient503 = "transient-503"
    /// Tried only after the application has survived a single 503 by retrying.
    package static let outage = "outage"
    package static let retryAfter = "retry-after"
    package static let taskFails = "task-fails"
    package static let taskFailsLate = "task-fails-late"
    package static let taskUnfinished = "task-unfinished"
    package static let taskRepeated = "task-repeated"
    package static let webhookEarly = "webhook-early"
    static let realServerName = "real-server"
    private static let sparingName = "real-server-for-application"

    /// As users write it: `response-lost:createJobs`, `missed-run:2`, `month-end@2026-01-31T00:00:00Z`.
    package var id: String {
        switch self {
        case .request(let event, let operation, let number):
            return "\(event):\(operation)" + (number > 1 ? ":\(number)" : "")
        case .work(let fault, let number): return "\(fault):\(number)"
        case .test(let event): return event.rawValue
        case .realServer(let quirks, let sparesTest):
            let name = sparesTest ? Self.sparingName : Self.realServerName
            return quirks.map { "\(name):\($0.joined(separator: "+"))" } ?? name
        case .start(let event, let instant): return "\(event.rawValue)@\(instant.rfc3339())"
        }
    }

    /// Findings with the same cause are reported, and accepted, together.
    package var cause: String {
        switch self {
        case .request(let event, let operation, _): "\(event):\(operation)"
        case .work(let fault, _): fault
        case .test, .realServer: id
        case .start(let event, _): event.cause
        }
    }

    /// The name in the fault catalogue of the fault that produces the event.
    package var fault: String? {
        switch self {
        case .request(Self.responseLost, _, _): "reset"
        case .request(Self.transient503, _, _), .request(Self.outage, _, _), .request(Self.retryAfter, _, _): "status"
        case .request(Self.taskFailsLate, _, _): Self.taskFails
        case .request(Self.taskUnfinished, _, _), .request(Self.webhookEarly, _, _): nil
        case .request(let fault, _, _), .work(let fault, _): fault
        case .test(.deliveryFails): "webhook-status"
        case .test, .realServer, .start: nil
        }
    }

    /// The event of a variant at one call.
    package var requestEvent: String? { if case .request(let event, _, _) = self { event } else { nil } }

    /// Whether what happens depends on timing, so that reruns may differ although the test is sound.
    var isRace: Bool { self == .test(.webhookOverlap) || [Self.webhookEarly, Self.outage].contains(requestEvent) }

    package init(id: String, _ catalogue: FaultCatalogue) throws(SweepError) {
        guard let variant = Self.parse(id), catalogue.allows(variant) else {
            throw SweepError(
                "unknown variant \"\(id)\": use one that a sweep printed, such as response-lost:createJobs, "
                    + "webhook-twice or month-end@2026-01-31T00:00:00Z")
        }
        self = variant
    }

    private static func parse(_ id: String) -> Variant? {
        if let event = TestEvent(rawValue: id) { return .test(event) }
        let dated = id.split(separator: "@").map(String.init)
        if dated.count == 2 {
            guard let event = CalendarEvent(rawValue: dated[0]), let start = Instant(rfc3339: dated[1]) else {
                return nil
            }
            return .start(event, start)
        }
        let parts = id.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        if [realServerName, sparingName].contains(parts[0]), parts.count <= 2 {
            let names = parts.dropFirst().first?.split(separator: "+", omittingEmptySubsequences: false)
            return .realServer(quirks: names?.map(String.init), sparesTest: parts[0] == sparingName)
        }
        let number = parts.last.flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
        switch (parts.count, number) {
        case (2, let number?): return .work(fault: parts[0], number: number)
        case (2, nil), (3, _?): return .request(event: parts[0], operation: parts[1], number: number ?? 1)
        default: return nil
        }
    }
}

/// The operations of the Scheduler0 API that have events of their own.
package enum OperationID {
    package static let createJobs = "createJobs"
    package static let listJobs = "listJobs"
    package static let listExecutions = "listExecutions"
    package static let deleteJob = "deleteJob"
    package static let readTask = "getAsyncTask"
}

/// Input that a sweep cannot use.
package struct SweepError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
