package import WireJSON

/// A response as it came off the socket.
package struct RawResponse: Equatable, Sendable {
    package var status: Int
    /// The status line and the headers, as sent.
    package var head: String
    package var body: String

    /// The first header `name`, compared without case.
    package func header(_ name: String) -> String? {
        for line in head.split(separator: "\r\n").dropFirst() {
            let parts = line.split(separator: ":", maxSplits: 1)
            if parts.count == 2, parts[0].lowercased() == name.lowercased() {
                return String(parts[1].drop { $0 == " " })
            }
        }
        return nil
    }

    package var json: JSON? { try? JSON.parse(body) }

    /// Returns the first response and its length in bytes, or nil if it is incomplete.
    static func parse(_ bytes: [UInt8], hasBody: Bool) -> (RawResponse, length: Int)? {
        guard let end = bytes.firstRange(of: Array("\r\n\r\n".utf8)) else { return nil }
        let head = String(decoding: bytes[..<end.lowerBound], as: UTF8.self)
        let status = Int(head.split(separator: " ").dropFirst().first ?? "") ?? 0
        var response = RawResponse(status: status, head: head, body: "")
        if hasBody, response.header("Transfer-Encoding") == "chunked" {
            guard let (body, end) = unchunked(bytes, from: end.upperBound) else { return nil }
            response.body = String(decoding: body, as: UTF8.self)
            return (response, end)
        }
        let length = hasBody ? Int(response.header("Content-Length") ?? "0") ?? 0 : 0
        guard bytes.count >= end.upperBound + length else { return nil }
        response.body = String(decoding: bytes[end.upperBound..<(end.upperBound + length)], as: UTF8.self)
        return (response, end.upperBound + length)
    }

    /// Decodes a chunked body and finds its end. Returns nil if it is incomplete.
    private static func unchunked(_ bytes: [UInt8], from start: Int) -> (body: [UInt8], end: Int)? {
        var body: [UInt8] = []
        var place = start
        while let line = bytes[place...].firstIndex(of: UInt8(ascii: "\r")) {
            guard let count = Int(String(decoding: bytes[place..<line], as: UTF8.self), radix: 16),
                bytes.count >= line + 2 + count + 2
            else { return nil }
            if count == 0 { return (body, line + 4) }
            body += bytes[line + 2..<line + 2 + count]
            place = line + 2 + count + 2
        }
        return nil
    }
}
