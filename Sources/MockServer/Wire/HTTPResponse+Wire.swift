import MockCore

/// The connection adds `Content-Length` and `Connection`. There is no `Date`, so that responses are reproducible.
extension HTTPResponse {
    init(status: Int, headers: Headers = [], encoded: Encoded = .bytes([])) {
        self.init(status: status, headers: headers, body: .empty)
        self.encoded = encoded
    }

    /// Encodes the body, once for both the request log and the socket.
    @discardableResult
    mutating func encode() -> Encoded {
        if let encoded { return encoded }
        let result: Encoded
        if case .pieces(let next) = body {
            result = .produced(length: nil) { write in while let piece = try next() { try await write(piece) } }
        } else {
            result = .bytes(bodyBytes())
        }
        encoded = result
        return result
    }

    /// A redirect to the same path without empty, `.` and `..` segments. Read in source: server-behaviour 2.8.
    static func moved(to target: String) -> HTTPResponse { HTTPResponse(status: 301, headers: [("Location", target)]) }
}

extension HTTPResponse.Encoded {
    /// The length in bytes, or nil for a stream of unknown length.
    var length: Int? {
        switch self {
        case .bytes(let bytes): bytes.count
        case .produced(let length, _): length
        }
    }

    /// Returns the body in pieces of `count` bytes, with a pause before each. A streamed body is returned unchanged.
    func dripped(bytes count: Int, pause: Duration) -> Self {
        guard case .bytes(let bytes) = self else { return self }
        return .produced(length: bytes.count) { write in
            for start in stride(from: 0, to: bytes.count, by: max(1, count)) {
                // Cancellation skips the pauses when the client disconnects.
                try? await Task.sleep(for: pause)
                try await write(Array(bytes[start...].prefix(max(1, count))))
            }
        }
    }

    private struct Cut: Error {}

    /// Returns a body that closes the connection after `count` bytes, and at the latest before its last byte. Returns
    /// nil for an empty body, and a streamed body unchanged.
    func cut(after count: Int) -> Self? {
        guard case .bytes(let bytes) = self else { return self }
        return bytes.isEmpty
            ? nil
            : .produced(length: bytes.count) { write in
                try await write(Array(bytes.prefix(min(max(0, count), bytes.count - 1))))
                throw Cut()
            }
    }
}
