public import CivilTime

/// How a response is sent. Every case except `whole` is a network failure that the server produces on the real socket.
public enum WireFault: Hashable, Sendable {
    case whole
    /// The body is sent in pieces of `bytes` bytes, with a pause before each.
    case drip(bytes: Int, pause: Span)
    /// The headers announce the whole body, but the connection closes after `bytes` bytes. At least one byte is
    /// missing, and a response without a body is not sent at all.
    case cut(bytes: Int)
    /// Invalid HTTP is sent instead of the response, and the connection closes.
    case garbage
    /// The connection is reset (TCP RST) before the response is sent.
    case reset
    /// Nothing is sent, and the connection stays open until the client closes it.
    case stall
    /// The whole response is sent and the connection stays open. When the client reuses the connection, the server
    /// closes it without a response.
    case closedWhenReused

    /// Whether a client sees the status of the response.
    public var hasStatus: Bool {
        switch self {
        case .whole, .drip, .cut, .closedWhenReused: true
        case .garbage, .reset, .stall: false
        }
    }
}
