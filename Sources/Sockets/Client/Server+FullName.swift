import Dispatch

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

extension HTTPAddress.Server {
    /// The name to which the resolver completes the host. It is nil if the host is unknown or this machine.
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
        let address = String(decoding: digits.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
        if HTTPAddress("http://\(address.contains(":") ? "[\(address)]" : address)")?.server.isLoopback == true {
            return nil
        }
        return first.ai_canonname.map { String(cString: $0).lowercased() }
    }
}
