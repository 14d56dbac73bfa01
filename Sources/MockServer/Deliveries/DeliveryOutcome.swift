import CivilTime
import ContractReport
import HTTPSyntax
import MockCore

/// How a delivery ended.
enum DeliveryOutcome: Equatable, Sendable, CustomStringConvertible {
    case answered(status: Int)
    case failed(reason: String)
    /// A fault or a sink has simulated a timeout.
    case timedOut
    /// The server stopped, or the world was reset or deleted. The receiver may or may not have the webhook.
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
        case .failed(let reason): SecretMask.masked(text: reason)
        case .timedOut: "no answer in time"
        case .cancelled: "broken off"
        }
    }
}

/// The outcome of a delivery, with the receiver's response.
struct Delivered: Sendable {
    /// Whether the last request had a connection to its receiver.
    enum Contact: Sendable {
        /// The mock has simulated the outcome, or may not call that host.
        case notTried
        case failed
        case made
    }

    let outcome: DeliveryOutcome
    var headers: Headers = []
    /// The part of the body that arrived within the limits on time and size.
    var body: [UInt8] = []
    var redirects: [Redirect] = []
    /// Says where the outcome came from, if that is not the webhook's own URL. It is stored because masking it searches
    /// both bodies for secrets.
    var redirectNote: String?
    var contact = Contact.notTried

    mutating func setRedirects(_ redirects: [Redirect], of delivery: Delivery) {
        self.redirects = redirects
        redirectNote = redirects.last.map { last in
            let url = mask(with: delivery).masked(SecretMask.masked(url: last.url))
            let loss = redirects.contains { $0.status < 307 } ? " without the body" : ""
            return "redirected with \(last.status) to \(url), as \(last.method)\(loss)"
        }
    }

    func mask(with delivery: Delivery) -> ExchangeMask {
        ExchangeMask(url: delivery.url, headers: delivery.headers + headers, bodies: [delivery.body, body])
    }
}

/// A redirect's status, and the request that followed it.
struct Redirect: Sendable {
    let status: Int
    let method: String
    let url: String

    var host: String { URLParts(url).address }
}

extension Delivered {
    /// Makes the result of a delivery to a built-in sink. It first waits for the sink's delay, if that takes real time.
    init(_ handed: SinkResponse) async {
        do {
            let delay = min(handed.delay, Delivery.timeLimit)
            if handed.takesRealTime, delay > .zero { try await Task.sleep(for: delay.duration) }
            self.init(withoutWaiting: handed)
        } catch {
            self.init(outcome: .cancelled)
        }
    }

    /// The result that a fault gives a webhook in place of sending it.
    init(_ end: WebhookFault.End) {
        switch end {
        case .answered(let status): self.init(outcome: .answered(status: status))
        case .refused: self.init(outcome: .failed(reason: "nothing listens there"))
        case .timedOut: self.init(outcome: .timedOut)
        }
    }

    init(withoutWaiting handed: SinkResponse) {
        let response = handed.response
        if !handed.isTimeout {
            self.init(
                outcome: .answered(status: response.status), headers: response.headers, body: response.bodyBytes())
        } else {
            self.init(outcome: .timedOut)
        }
    }
}
