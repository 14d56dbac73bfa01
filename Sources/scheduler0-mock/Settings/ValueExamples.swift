import CivilTime
import MockCore
import Scheduler0MockUserInput

/// Examples for the error message about an invalid option value.
enum ValueExamples {
    private static var all: [(type: Any.Type, valueNames: [String], hint: String)] {
        [
            (Moment.self, ["date", "rfc3339"], "a date such as \(Instant.inputExamples)"),
            (Period.self, ["duration"], "a positive duration such as \(Span.inputExamples)"),
            (TimeoutArgument.self, ["duration|none"], WebhookTimeout.expected),
            (TimeLimit.self, ["seconds|duration"], "seconds or a positive duration, such as 30, 0.5 or 2m"),
            (ListenAddress.self, ["host:port"], "a host and a port, such as 127.0.0.1:8099, 0.0.0.0:8099 or [::1]:0"),
            (Count.self, ["count"], "a whole number of at least 1"),
            (QuotaArgument.self, ["runs"], "a whole number up to 1000000000, or unlimited"),
            (Seconds.self, ["seconds"], "seconds or a duration of up to a day, such as 30, 0.5 or 2m"),
        ]
    }

    static func hint(for type: Any.Type) -> String {
        all.first { $0.type == type }.map { ": expected \($0.hint)" } ?? ""
    }

    /// Extends ArgumentParser's "The value 'x' is invalid for '--now <date>'", which has no hook for a type's own text.
    static func adding(to message: String) -> String {
        let line = message.prefix { $0 != "\n" }
        let kind = all.first { kind in kind.valueNames.contains { line.hasSuffix("<\($0)>'") } }
        return kind.map { "\(line)\(hint(for: $0.type))\(message[line.endIndex...])" } ?? message
    }
}
