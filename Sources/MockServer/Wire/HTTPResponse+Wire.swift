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
    /// In bytes; nil when nobody knows yet.
    var length: Int? {
        switch self {
        case .bytes(let bytes): bytes.count
        case .produced(let length, _): length
        }
    }

    /// The same body in pieces of `count` bytes, with a pause before each. What is in pieces already stays as it is.
    func dripped(bytes count: Int, pause: Duration) -> Self {
        guard case .bytes(let bytes) = self else { return self }
        return .produced(length: bytes.count) { write in
            for start in stride(from: 0, to: bytes.count, by: max(1, count)) {
                // A client that has gone need not be waited for.
                try? await Task.sleep(for: pause)
                try await write(Array(bytes[start...].prefix(max(1, count))))
            }
        }
    }

    private struct Cut: Error {}

    /// The first `count` bytes of the body, and then the end of the connection; nil when there is nothing to cut.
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
