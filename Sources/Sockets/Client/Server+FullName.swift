import Dispatch

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

extension HTTPAddress.Server {
    /// The name to which the resolver completes the host. It is `localhost` for this machine, and nil if it is unknown.
    package func fullName() async -> String? {
        await withCheckedContinuation { continuation in
            DispatchQueue.global().async { continuation.resume(returning: lookUpFullName()) }
        }
    }

    private func lookUpFullName() -> String? {
        var hints = addrinfo()
        hints.ai_flags = AI_CANONNAME
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, nil, &hints, &list) == 0, let list else { return nil }
        defer { freeaddrinfo(list) }
        var digits = [CChar](repeating: 0, count: 64)
        let first = list.pointee
        _ = getnameinfo(first.ai_addr, first.ai_addrlen, &digits, socklen_t(digits.count), nil, 0, NI_NUMERICHOST)
        let address = Self.text(digits)
        if HTTPAddress("http://\(address.contains(":") ? "[\(address)]" : address)")?.server.isLoopback == true {
            return "localhost"
        }
        var own = [CChar](repeating: 0, count: 256)
        gethostname(&own, own.count - 1)
        if Self.text(own).prefix(while: { $0 != "." }).lowercased() == canonicalHost { return "localhost" }
        return first.ai_canonname.map { String(cString: $0).lowercased() }
    }

    private static func text(_ buffer: [CChar]) -> String {
        String(decoding: buffer.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
    }
}
