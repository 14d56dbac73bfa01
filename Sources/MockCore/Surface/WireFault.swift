public import CivilTime

/// How a response leaves. Everything but `whole` is what can go wrong on a wire, on demand; the socket does it for real.
public enum WireFault: Hashable, Sendable {
    case whole
    /// The body comes in pieces of so many bytes, with a pause before each.
    case drip(bytes: Int, pause: Span)
    /// The connection ends after so many bytes of a body that was announced in full. At least one byte is missing; an
    /// answer without a body does not come at all.
    case cut(bytes: Int)
    /// Bytes that are no HTTP come in its place, and the connection ends.
    case garbage
    /// The connection is reset in its place (TCP RST).
    case reset
    /// Nothing comes, for as long as the client stays.
    case stall
    /// The response is whole and the connection stays open; when the client uses it again, it closes without a response.
    case closedWhenReused

    /// Whether a client sees the status of the response.
    public var hasStatus: Bool {
        switch self {
        case .whole, .drip, .cut, .closedWhenReused: true
        case .garbage, .reset, .stall: false
        }
    }
}
