import Logging
import Sockets

extension ServerOptions {
    /// The URL that clients are given. With TLS, its host is one that the certificate names, if there is a choice.
    func baseURL(port: Int) -> String {
        guard let identity = certificate?.identity else {
            return "http://\(Listener.Address.tcp(host: host, port: port))"
        }
        let isLocal = HTTPAddress.Server(usesTLS: true, host: host, port: port).isLoopback
        let name = ([host] + (isLocal ? ["localhost"] : [])).first(where: identity.isFor)
        if name == nil {
            logger.warning("the TLS certificate is not for \(host), so clients must use one of its own names")
        }
        return "https://\(Listener.Address.tcp(host: name ?? host, port: port))"
    }

    /// The https addresses that refer to this server itself.
    func httpsServers(port: Int) -> Set<HTTPAddress.Server> {
        guard certificate != nil else { return [] }
        let hosts = allowedHosts.union([host, "localhost", "127.0.0.1"])
        return Set(hosts.map { HTTPAddress.Server(usesTLS: true, host: $0, port: port) })
    }

    /// Accepts TLS if there is a certificate, and logs what to do about a handshake that fails.
    func tls(port: Int) -> ServerTLS {
        let repeats = Repeats()
        let address = Listener.Address.tcp(host: host, port: port)
        let authority =
            certificate?.hasRoot == true
            ? "the authority at http://\(address)/__admin/ca.pem" : "the authority that signed --tls-cert"
        return ServerTLS(certificate) { [logger] problem in
            let text =
                switch problem {
                case .notEnabled:
                    "a client used https://, but TLS is off; use http://\(address), or start the server with --tls"
                case .rejected:
                    "a client ended the TLS handshake, probably because it rejects the certificate; make it trust "
                        + "\(authority), and use a host that the certificate names (--allowed-host adds one to --tls)"
                case .incompatible: "a TLS handshake failed; the client needs TLS 1.2 or later and a common cipher"
                }
            if let line = repeats.line(text) { logger.warning("\(line)") }
        }
    }
}
