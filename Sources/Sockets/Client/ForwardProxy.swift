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
            !exempt.contains(where: { HostPattern(String($0)).covers(target) })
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
}
