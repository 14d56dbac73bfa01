package import CivilTime

/// One event under which a passing test is run again. Most variants inject a fault at one call or one run.
package enum Variant: Hashable, Sendable {
    /// An event at the application's `number`-th call of an operation.
    case request(event: String, operation: String, number: Int)
    /// A fault of the catalogue on the `number`-th run or webhook.
    case work(fault: String, number: Int)
    case test(TestEvent)
    /// These quirks are on; nil stands for all. With `sparesTest` they are off for the test's own calls.
    case realServer(quirks: [String]?, sparesTest: Bool = false)
    case start(CalendarEvent, Instant)
    /// A declared call fails once, at the `line`-th line from which a handler makes it.
    case dependency(name: String, line: Int)
    /// The same as the wrapped variant, but the test also fails if the handler fails every attempt of a run.
    indirect case checkingHandler(Variant)
    /// The same as `webhook-twice`, but an error response to the second copy fails the test.
    case checkingRepeat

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
        /// The control run for `otherJobs`. It adds only one job, to show whether paging caused the failure.
        case oneOtherJob = "one-other-job"
        case newField = "webhook-new-field"
        /// Webhooks that are due in the half hour before midnight arrive just after midnight.
        case afterMidnight = "webhook-late"
        /// The control run for `afterMidnight`. The same webhooks arrive just before midnight, to show whether the
        /// change of date caused the failure.
        case beforeMidnight = "webhook-before-midnight"
    }

    package static let responseLost = "response-lost"
    package static let transient503 = "transient-503"
    /// An outage is tried only after the application has survived a single 503 by retrying.
    package static let outage = "outage"
    package static let retryAfter = "retry-after"
    package static let taskFails = "task-fails"
    package static let taskFailsLate = "task-fails-late"
    package static let taskUnfinished = "task-unfinished"
    package static let taskRepeated = "task-repeated"
    package static let webhookEarly = "webhook-early"
    package static let jobGone = "job-gone"
    static let dependencyFails = "dependency-fails"
    static let handlerCrashes = "handler-crashes"
    static let realServerName = "real-server"
    private static let sparingName = "real-server-for-application"

    /// The ID as users write it: `response-lost:createJobs`, `missed-run:2`, `month-end@2026-01-31T00:00:00Z`.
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
        case .dependency(let name, let line): return "\(Self.dependencyFails):\(name)" + (line > 1 ? ":\(line)" : "")
        case .checkingHandler(let base): return "\(Self.handlerCrashes):\(base.id)"
        case .checkingRepeat: return "\(base.id):expect-2xx"
        }
    }

    /// Findings with the same cause are reported, and accepted, together.
    package var cause: String {
        switch self {
        case .request(Self.jobGone, _, _): Self.jobGone
        case .request(let event, let operation, _): "\(event):\(operation)"
        case .work(let fault, _): fault
        case .test, .realServer: id
        case .start(let event, _): event.cause
        case .dependency: Self.dependencyFails
        case .checkingHandler: Self.handlerCrashes
        case .checkingRepeat: base.cause
        }
    }

    /// The cause without its operation or quirk, such as `response-lost`.
    var kind: String { String(cause.prefix { $0 != ":" }) }

    /// The name in the fault catalogue of the fault that produces the event.
    package var fault: String? {
        switch self {
        case .request(Self.responseLost, _, _): "reset"
        case .request(Self.transient503, _, _), .request(Self.outage, _, _), .request(Self.retryAfter, _, _): "status"
        case .request(Self.taskFailsLate, _, _): Self.taskFails
        case .request(let fault, _, _), .work(let fault, _): fault
        case .test(.deliveryFails): "webhook-status"
        case .test(.oneOtherJob): TestEvent.otherJobs.rawValue
        case .test(.beforeMidnight): TestEvent.afterMidnight.rawValue
        case .test(let event): event.rawValue
        case .realServer, .start, .dependency: nil
        case .checkingHandler, .checkingRepeat: base.fault
        }
    }

    /// This variant without the extra check that `checkingHandler` or `checkingRepeat` adds.
    package var base: Variant {
        switch self {
        case .checkingHandler(let variant): variant.base
        case .checkingRepeat: .test(.webhookTwice)
        default: self
        }
    }

    /// The date on which the test starts, if it is not the usual one.
    package var startDate: Instant? { if case .start(_, let start) = base { start } else { nil } }

    /// A milder version of the event, for a control run. Comparing the two runs shows which part of the event makes the
    /// test fail.
    var control: Variant? {
        switch self {
        case .test(.otherJobs): .test(.oneOtherJob)
        case .test(.deliveryFails): .work(fault: "late-run", number: 1)
        case .test(.afterMidnight): .test(.beforeMidnight)
        case .realServer(let quirks, _): .realServer(quirks: quirks, sparesTest: true)
        default: nil
        }
    }

    /// The variant in which the retries after this 503 fail too. It is nil for a read of a task, because an application
    /// that polls the task would keep going until the outage ends.
    var outage: Variant? {
        guard case .request(Self.transient503, let operation, let number) = self, operation != OperationID.readTask
        else { return nil }
        return .request(event: Self.outage, operation: operation, number: number)
    }

    /// The event's name if this variant affects a single API call, and otherwise nil.
    package var requestEvent: String? { if case .request(let event, _, _) = self { event } else { nil } }

    /// Whether a rule for this event reads what the application returns to the test. Watching that slows a rerun.
    var needsSteps: Bool {
        requestEvent.map { ![Self.retryAfter, Self.jobGone, Self.webhookEarly].contains($0) } == true
    }

    /// Whether what happens depends on timing, so that reruns may differ although the test is sound.
    var isRace: Bool {
        switch self {
        case .test(.webhookOverlap), .request(Self.webhookEarly, _, _), .request(Self.outage, _, _): true
        // One of the quirks runs a new job at once, while the test goes on.
        case .realServer: true
        default: false
        }
    }

    package init(id: String, _ catalogue: FaultCatalogue) throws(SweepError) {
        let baseID = String(id.trimmingPrefix("\(Self.handlerCrashes):"))
        guard let variant = Self.parse(baseID), catalogue.allows(variant) else {
            throw SweepError(
                "unknown variant \"\(id)\": use one that a sweep printed, such as response-lost:createJobs, "
                    + "webhook-twice or month-end@2026-01-31T00:00:00Z")
        }
        self = baseID == id ? variant : .checkingHandler(variant)
    }

    private static func parse(_ id: String) -> Variant? {
        if let event = TestEvent(rawValue: id) { return .test(event) }
        if id == checkingRepeat.id { return .checkingRepeat }
        if id == jobGone { return .request(event: id, operation: OperationID.updateJob, number: 1) }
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
        case (2, _) where parts[0] == dependencyFails: return .dependency(name: parts[1], line: 1)
        case (3, let line?) where parts[0] == dependencyFails: return .dependency(name: parts[1], line: line)
        case (2, let number?): return .work(fault: parts[0], number: number)
        case (2, nil), (3, _?): return .request(event: parts[0], operation: parts[1], number: number ?? 1)
        default: return nil
        }
    }
}

/// The Scheduler0 operations for which the sweep has specific events.
package enum OperationID {
    package static let createJobs = "createJobs"
    package static let listJobs = "listJobs"
    package static let listExecutions = "listExecutions"
    package static let updateJob = "updateJob"
    package static let deleteJob = "deleteJob"
    package static let readTask = "getAsyncTask"
    package static let reportExecutions = "reportLocalExecutions"
}

/// Input that a sweep cannot use.
package struct SweepError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
