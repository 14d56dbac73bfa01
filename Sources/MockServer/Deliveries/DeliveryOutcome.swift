import CivilTime
import ContractReport
import MockCore

/// How a delivery ended.
enum DeliveryOutcome: Equatable, Sendable, CustomStringConvertible {
    case answered(status: Int)
    case failed(reason: String)
    /// A fault or a sink has staged a timeout.
    case timedOut
    /// Broken off because the server stops or the world is dropped: nothing is known of the receiver.
    case cancelled

    /// Read in source: server-behaviour 6.5 (below 400 is a success).
    var succeeded: Bool {
        switch self {
        case .answered(let status): status < 400
        case .failed, .timedOut, .cancelled: false
        }
    }

    var description: String {
        switch self {
        case .answered(let status): "answered \(status)"
        case .failed(let reason): SecretMask.shown(text: reason)
        case .timedOut: "no answer in time"
        case .cancelled: "broken off"
        }
    }
}

/// A delivery that has ended, and what it was answered.
struct Delivered: Sendable {
    let outcome: DeliveryOutcome
    var headers: Headers = []
    /// As much of it as came in time.
    var body: [UInt8] = []
    /// The requests that followed redirects.
    var redirects: [(method: String, host: String)] = []
}

extension Delivered {
    /// What came of it at a built-in sink, once its delay is over.
    init(_ handed: SinkResponse) async {
        do {
            let delay = min(handed.delay, Delivery.timeLimit)
            if handed.takesRealTime, delay > .zero { try await Task.sleep(for: delay.duration) }
            let response = handed.response
            self =
                handed.delay < Delivery.timeLimit
                ? Delivered(
                    outcome: .answered(status: response.status), headers: response.headers, body: response.bodyBytes())
                : Delivered(outcome: .timedOut)
        } catch {
            self.init(outcome: .cancelled)
        }
    }
}
