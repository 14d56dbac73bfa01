#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

extension HTTPAddress.Server {
    /// The host in lower case, without a trailing dot.
    package var canonicalHost: String { (host.hasSuffix(".") ? String(host.dropLast()) : host).lowercased() }

    package func isSameOrigin(as other: Self) -> Bool {
        (usesTLS, canonicalHost, port) == (other.usesTLS, other.canonicalHost, other.port)
    }

    /// RFC 6761, 6.3: these names are loopback, whatever the resolver says.
    var isLocalhost: Bool { canonicalHost == "localhost" || canonicalHost.hasSuffix(".localhost") }

    /// Includes the unspecified addresses, which also connect to this machine.
    package var isLoopback: Bool {
        guard let bytes = address else { return isLocalhost }
        if bytes.count == 4 { return bytes[0] == 127 || bytes == [0, 0, 0, 0] }
        return bytes.dropLast().allSatisfy { $0 == 0 } && bytes[15] <= 1
    }

    /// The IP address that the host stands for in any notation, such as `127.1`, `2130706433` or `::ffff:127.0.0.1`.
    package var address: [UInt8]? {
        // An optimised build attributes the members of `in_addr` to a private module of SwiftNIO, so none is named.
        var legacy = [UInt8](repeating: 0, count: 4)
        let isIPv4 = legacy.withUnsafeMutableBytes { inet_aton(host, $0.bindMemory(to: in_addr.self).baseAddress) != 0 }
        if isIPv4 { return legacy }
        guard let bytes = Self.addressBytes(host) else { return nil }
        return bytes.starts(with: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255]) ? Array(bytes.suffix(4)) : bytes
    }

    /// The 4 or 16 bytes of an IP address; nil for a name.
    package static func addressBytes(_ host: String) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: 16)
        if inet_pton(AF_INET, host, &bytes) == 1 { return Array(bytes.prefix(4)) }
        return inet_pton(AF_INET6, host, &bytes) == 1 ? bytes : nil
    }
}
