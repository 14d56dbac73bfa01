import WireJSON

/// Why the target gave no response that can be passed on.
enum UpstreamFault: Equatable {
    /// The proxy could not connect.
    case unreachable(String)
    /// The connection ended before a response was complete.
    case brokenOff(String)
    /// The target's response was not valid HTTP.
    case unreadable(String)
    case tooSlow(seconds: Double)

    var status: Int {
        switch self {
        case .unreachable, .brokenOff, .unreadable: 502
        case .tooSlow: 504
        }
    }

    /// A description of the failure, for reports and error responses.
    var found: String {
        switch self {
        case .unreachable(let why): "no connection: \(why)"
        case .brokenOff(let what): what
        case .unreadable(let why): "invalid HTTP: \(why)"
        case .tooSlow(let seconds):
            "no complete response within \(seconds == seconds.rounded() ? "\(Int(seconds))" : "\(seconds)") s"
        }
    }
}
