package import CivilTime
import Scheduler0MockUserInput

/// The setting for how long a receiver may take to respond. Faults and sinks keep the real server's limit, so that a
/// test which injects a timeout has the same result under a debugger.
package enum WebhookTimeout: Hashable, Sendable {
    case after(Span)
    case unlimited

    package static let expected = "a positive duration of up to a day, such as 90s or 10m, or none"

    package init?(_ text: String) {
        if text == "none" {
            self = .unlimited
        } else if let span = Span(input: text), span > .zero, span <= .days(1) {
            self = .after(span)
        } else {
            return nil
        }
    }

    var text: String { if case .after(let span) = self { span.iso8601 } else { "none" } }

    /// The timeout, or nil if there is no limit.
    var limit: Span? { if case .after(let span) = self { span } else { nil } }
}
