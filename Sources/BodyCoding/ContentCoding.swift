import CScheduler0Zlib
package import NIOHTTP1

/// A `Content-Encoding` that can be decoded (RFC 9110, 8.4.1).
package enum ContentCoding: String {
    case gzip, deflate

    package enum Failure: Error {
        case tooLong
        case corrupt(String)
    }

    /// - Parameter name: In lower case.
    package init?(name: String) { self.init(rawValue: name == "x-gzip" ? "gzip" : name) }

    /// The names of the codings applied to a body, in the order they were applied.
    package static func names(in headers: HTTPHeaders) -> [String] {
        headers[canonicalForm: "content-encoding"].map { $0.lowercased() }.filter { $0 != "identity" && !$0.isEmpty }
    }

    /// Whether a body with these codings can be decoded. Their number is limited because each costs a pass.
    package static func canDecode(_ names: [String]) -> Bool {
        names.count <= 4 && names.allSatisfy { ContentCoding(name: $0) != nil }
    }

    /// Removes the codings that the proxy cannot decode from `Accept-Encoding`.
    package static func restrictOffer(in headers: inout HTTPHeaders) {
        let offered = headers[canonicalForm: "accept-encoding"]
        let readable = offered.filter { item in
            let name = item.prefix { $0 != ";" && !$0.isWhitespace }.lowercased()
            return name == "identity" || ContentCoding(name: name) != nil
        }
        guard readable.count < offered.count else { return }
        headers.replaceOrAdd(
            name: "Accept-Encoding", value: readable.isEmpty ? "identity" : readable.joined(separator: ", "))
    }

    /// Decompresses `bytes`, stopping as soon as the result exceeds `limitBytes`.
    package func decode(_ bytes: [UInt8], limitBytes: Int) throws(Failure) -> [UInt8] {
        // zlib keeps pointers to the stream and both buffers, so their addresses must be stable.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        let input = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: bytes.count)
        let chunk = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 32 << 10)
        stream.initialize(to: z_stream())
        defer {
            inflateEnd(stream)
            stream.deallocate()
            input.deallocate()
            chunk.deallocate()
        }
        _ = input.initialize(fromContentsOf: bytes)
        stream.pointee.next_in = input.baseAddress
        stream.pointee.avail_in = uInt(clamping: input.count)
        var status = scheduler0_inflate_init(stream, windowBits(for: bytes))
        var output: [UInt8] = []
        while status == Z_OK {
            stream.pointee.next_out = chunk.baseAddress
            stream.pointee.avail_out = uInt(chunk.count)
            status = inflate(stream, Z_NO_FLUSH)
            output.append(contentsOf: chunk[..<(chunk.count - Int(stream.pointee.avail_out))])
            guard output.count <= limitBytes else { throw .tooLong }
            guard status == Z_STREAM_END else { continue }
            if stream.pointee.avail_in == 0 { return output }
            // A gzip body may consist of several members (RFC 1952, 2.2).
            guard self == .gzip else { throw .corrupt("extra bytes after the end") }
            status = inflateReset(stream)
        }
        guard let message = stream.pointee.msg else { throw .corrupt("unexpected end") }
        throw .corrupt(String(cString: message))
    }

    /// Selects zlib's framing. Some servers send `deflate` without the zlib header, and clients accept that.
    private func windowBits(for bytes: [UInt8]) -> Int32 {
        guard self == .deflate else { return MAX_WBITS + 16 }
        guard bytes.count >= 2, bytes[0] & 0x0F == 8 else { return -MAX_WBITS }
        let header = Int(bytes[0]) * 256 + Int(bytes[1])
        return header.isMultiple(of: 31) ? MAX_WBITS : -MAX_WBITS
    }
}
