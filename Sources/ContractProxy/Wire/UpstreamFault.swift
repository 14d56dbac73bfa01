import WireJSON

/// Why the target gave no response that can be passed on.
enum UpstreamFault: Equatable {
    /// No connection.
    case unreachable(String)
    /// The connection ended before a response was complete.
    case brokenOff(String)
    /// What came is no HTTP.
    case unreadable(String)
    case tooSlow(seconds: Double)

    var status: Int {
        switch self {
        case .unreachable, .brokenOff, .unreadable: 502
        case .tooSlow: 504
        }
    }

    /// What came in place of a response.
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
