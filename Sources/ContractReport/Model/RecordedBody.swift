/// As much of a request or response body as was recorded.
package enum RecordedBody: Sendable, Hashable {
    /// The complete body. An empty array means that there was none.
    case whole([UInt8])
    /// The start of a truncated body, with its full length. It cannot be validated.
    case beginning([UInt8], length: Int)
    /// A body that was not read, with a reason such as `gzip`, `an event stream` or `longer than 8388608 bytes`.
    case unread(reason: String)

    package static let none = RecordedBody.whole([])

    /// The bytes that are known.
    package var bytes: [UInt8] {
        switch self {
        case .whole(let bytes), .beginning(let bytes, length: _): bytes
        case .unread: []
        }
    }

    /// The body, no longer than `limitBytes`.
    package func shortened(to limitBytes: Int) -> RecordedBody {
        guard bytes.count > limitBytes else { return self }
        switch self {
        case .whole(let bytes): return .beginning(Array(bytes.prefix(limitBytes)), length: bytes.count)
        case .beginning(let bytes, let length): return .beginning(Array(bytes.prefix(limitBytes)), length: length)
        case .unread: return self
        }
    }
}
