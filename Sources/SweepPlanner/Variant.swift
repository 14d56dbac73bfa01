package import CivilTime

/// One event under which a passing test is run again.
package enum Variant: Hashable, Sendable {
    /// A fault on the application's `number`-th call of an operation.
    case request(event: String, operation: String, number: Int)
    /// A fault of the catalogue on the `number`-th run or webhook.
    case work(fault: String, number: Int)
    /// The first successful webhook of each job is delivered again.
    case webhookTwice
    case start(CalendarEvent, Instant)

    package static let responseLost = "response-lost"
    package static let transient503 = "transient-503"
    package static let taskRepeated = "task-repeated"

    /// As users write it: `response-lost:createJobs`, `missed-run:2`, `month-end@2026-01-31T00:00:00Z`.
    package var id: String {
        switch self {
        case .request(let event, let operation, let number): "\(event):\(operation)" + (number > 1 ? ":\(number)" : "")
        case .work(let fault, let number): "\(fault):\(number)"
        case .webhookTwice: "webhook-twice"
        case .start(let event, let instant): "\(event.rawValue)@\(instant.rfc3339())"
        }
    }

    /// Findings with the same cause are reported, and accepted, together.
    package var cause: String {
        switch self {
        case .request(let event, let operation, _): "\(event):\(operation)"
        case .work(let fault, _): fault
        case .webhookTwice: id
        case .start(let event, _): event.cause
        }
    }

    /// The name in the fault catalogue of the fault that produces the event.
    package var fault: String? {
        switch self {
        case .request(Self.responseLost, _, _): "reset"
        case .request(Self.transient503, _, _): "status"
        case .request(let fault, _, _), .work(let fault, _): fault
        case .webhookTwice, .start: nil
        }
    }

    package init(id: String, _ catalogue: FaultCatalogue) throws(SweepError) {
        guard let variant = Self.parse(id), catalogue.allows(variant) else {
            throw SweepError(
                "unknown variant \"\(id)\": use one that a sweep printed, such as response-lost:createJobs, "
                    + "webhook-twice or month-end@2026-01-31T00:00:00Z")
        }
        self = variant
    }

    private static func parse(_ id: String) -> Variant? {
        if id == Variant.webhookTwice.id { return .webhookTwice }
        let dated = id.split(separator: "@").map(String.init)
        if dated.count == 2 {
            guard let event = CalendarEvent(rawValue: dated[0]), let start = Instant(rfc3339: dated[1]) else {
                return nil
            }
            return .start(event, start)
        }
        let parts = id.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        let number = parts.last.flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
        switch (parts.count, number) {
        case (2, let number?): return .work(fault: parts[0], number: number)
        case (2, nil), (3, _?): return .request(event: parts[0], operation: parts[1], number: number ?? 1)
        default: return nil
        }
    }
}

/// Input that a sweep cannot use.
package struct SweepError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
