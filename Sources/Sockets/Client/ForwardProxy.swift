/// An HTTP proxy through which a server is reached.
package struct ForwardProxy: Sendable {
    package let server: HTTPAddress.Server
    /// The value of `Proxy-Authorization`.
    let authorization: String?

    /// The proxy that curl would use for `target`; nil for a direct connection. Loopback is always direct.
    package init?(for target: HTTPAddress.Server, environment: [String: String]) throws(ConnectionError) {
        func first(of names: [String]) -> (name: String, value: String)? {
            names.map { (name: $0, value: environment[$0] ?? "") }.first { !$0.value.isEmpty }
        }
        // curl ignores HTTP_PROXY in upper case, because a request header can set it in a CGI program.
        let names = (target.usesTLS ? ["https_proxy", "HTTPS_PROXY"] : ["http_proxy"]) + ["all_proxy", "ALL_PROXY"]
        let exempt = first(of: ["no_proxy", "NO_PROXY"])?.value.split { $0 == "," || $0.isWhitespace } ?? []
        guard let (name, value) = first(of: names), !target.isLoopback,
            !exempt.contains(where: { Self.entry($0.lowercased(), covers: target) })
        else { return nil }
        let url = value.firstRange(of: "://") == nil ? "http://\(value)" : value
        guard let address = HTTPAddress(url, defaultHTTPPort: 1080) else {
            // The value is not quoted: it may contain a password.
            throw ConnectionError(
                "\(name) must be an http or https URL such as http://proxy.example:3128 (SOCKS is not supported); "
                    + "to connect directly, add \(target.host) to no_proxy")
        }
        server = address.server
        authorization = HTTPAddress.basicAuthorization(in: url)
    }

    /// An entry of `no_proxy` is `*`, a domain (with its subdomains), an IP address or a CIDR block.
    private static func entry(_ entry: String, covers target: HTTPAddress.Server) -> Bool {
        if entry == "*" { return true }
        guard let address = HTTPAddress.Server.addressBytes(target.host) else {
            let domain = entry.split(separator: ".").joined(separator: ".")
            return target.canonicalHost == domain || target.canonicalHost.hasSuffix(".\(domain)")
        }
        let parts = entry.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        let width = address.count * 8
        guard let network = HTTPAddress.Server.addressBytes(String(parts[0])), network.count == address.count,
            let bits = parts.count == 2 ? Int(parts[1]) : width, (0...width).contains(bits)
        else { return false }
        return (0..<bits).allSatisfy { bit in
            let difference: UInt8 = address[bit / 8] ^ network[bit / 8]
            return difference << (bit % 8) < 0x80
        }
    }
}
