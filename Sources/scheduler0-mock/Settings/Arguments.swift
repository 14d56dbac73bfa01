public import ArgumentParser
import CivilTime
package import ContractSuite
public import Logging
public import MockCore
public import MockServer
import Scheduler0MockUserInput

// How the values of the options are written on the command line and in the environment.

extension APILevel: ExpressibleByArgument {}
extension Profile: ExpressibleByArgument {}
extension WorldOptions.Deliveries: ExpressibleByArgument {}
extension LineLogHandler.Format: ExpressibleByArgument {}
extension SuiteOptions.Profile: ExpressibleByArgument {}

// No other module imports this executable, so the conformance cannot clash with a user's.
// swift-format-ignore: AvoidRetroactiveConformances
extension Logger.Level: @retroactive ExpressibleByArgument {}

/// `--clock`.
enum ClockMode: String, CaseIterable, ExpressibleByArgument {
    case real, frozen
}

/// `--port`: 0 to 65535.
struct Port: ExpressibleByArgument {
    let number: Int

    init?(argument: String) {
        guard let number = UInt16(argument) else { return nil }
        self.number = Int(number)
    }
}

extension BaseURL {
    init(_ text: String, option: String) throws(CommandFailure) {
        do { self = try BaseURL(text) } catch { throw .cannotStart("\(option): \(error)") }
    }
}

/// A date, in UTC unless it has an offset.
struct Moment: ExpressibleByArgument {
    let instant: Instant

    init?(argument: String) {
        guard let instant = Instant(input: argument) else { return nil }
        self.instant = instant
    }
}

/// A duration greater than 0.
struct Period: ExpressibleByArgument {
    let span: Span

    init?(argument: String) {
        guard let span = Span(input: argument), span > Span(milliseconds: 0) else {
            return nil
        }
        self.span = span
    }
}

/// A duration, or `none`.
struct TimeoutArgument: ExpressibleByArgument {
    let timeout: WebhookTimeout

    init?(argument: String) {
        guard let timeout = WebhookTimeout(argument) else { return nil }
        self.timeout = timeout
    }
}

/// A whole number greater than 0.
struct Count: ExpressibleByArgument {
    let number: Int

    init?(argument: String) {
        guard let number = Int(argument), number > 0 else { return nil }
        self.number = number
    }
}

/// A number of seconds or a duration; greater than 0 and at most a day.
struct Seconds: ExpressibleByArgument {
    let duration: Duration

    init?(argument: String) {
        let number = Double(argument) ?? Span(input: argument).map { Double($0.milliseconds) / 1000 }
        guard let number, number > 0, number <= 86_400 else { return nil }
        duration = .seconds(number)
    }
}

/// A number of seconds, or a duration of any length.
struct TimeLimit: ExpressibleByArgument {
    let duration: Duration

    init?(argument: String) {
        let period = Period(argument: argument).map { Duration.milliseconds($0.span.milliseconds) }
        guard let duration = period ?? Seconds(argument: argument)?.duration else { return nil }
        self.duration = duration
    }
}

/// A number of requests a second, greater than 0.
struct Rate: ExpressibleByArgument {
    let number: Double

    init?(argument: String) {
        guard let number = Double(argument), number >= 0.01, number <= 1_000_000 else { return nil }
        self.number = number
    }
}
