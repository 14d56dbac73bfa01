import NIOCore
import NIOSSL

/// The TLS rules of outgoing connections. They follow Go's client, which sends the real server's webhooks.
enum ClientTLS {
    /// The host name is verified by ``handler(for:_:)``, so use this configuration only with that handler.
    static func configuration(_ identity: TLSIdentity?) -> TLSConfiguration {
        var configuration = TLSConfiguration.makeClientConfiguration()
        configuration.minimumTLSVersion = .tlsv12
        configuration.certificateVerification = .noHostnameVerification
        configuration.curves = [.x25519, .secp256r1, .secp384r1, .secp521r1, .x25519_MLKEM768]
        configuration.verifySignatureAlgorithms = [
            .ecdsaSecp256R1Sha256, .ecdsaSecp384R1Sha384, .ecdsaSecp521R1Sha512, .ed25519, .rsaPssRsaeSha256,
            .rsaPssRsaeSha384, .rsaPssRsaeSha512, .rsaPkcs1Sha256, .rsaPkcs1Sha384, .rsaPkcs1Sha512,
        ]
        if let identity {
            configuration.certificateChain = identity.chain.map { .certificate($0) }
            configuration.privateKey = .privateKey(identity.key)
        }
        return configuration
    }

    /// NIOSSL's own check falls back to the common name, and compares IP entries with the socket's peer rather than the
    /// URL's host. Go does neither, and in a tunnel the peer is the proxy.
    static func handler(for server: HTTPAddress.Server, _ context: NIOSSLContext) throws -> NIOSSLClientHandler {
        let (host, address) = (server.canonicalHost, HTTPAddress.Server.addressBytes(server.host))
        return try ._makeSSLClientHandler(context: context, serverHostname: address == nil ? host : nil) {
            certificate, channel in
            if isFor(server, certificate) { return channel.eventLoop.makeSucceededVoidFuture() }
            return channel.eventLoop.makeFailedFuture(
                ConnectionError("its certificate has no subject alternative name (SAN) for \(host)"))
        }
    }

    /// Whether a subject alternative name of the certificate covers the server.
    static func isFor(_ server: HTTPAddress.Server, _ certificate: NIOSSLCertificate) -> Bool {
        let (host, address) = (server.canonicalHost, HTTPAddress.Server.addressBytes(server.host))
        return certificate._subjectAlternativeNames().contains { name in
            if let address { return name.nameType == .ipAddress && address.elementsEqual(name.contents) }
            return name.nameType == .dnsName && pattern(Array(name.contents), matches: host)
        }
    }

    /// A wildcard stands for exactly the first label (RFC 9525, 6.3).
    private static func pattern(_ bytes: [UInt8], matches host: String) -> Bool {
        guard bytes.allSatisfy({ $0 < 0x80 }) else { return false }
        let pattern = String(decoding: bytes, as: UTF8.self).lowercased()
        return pattern == host || (pattern.hasPrefix("*.") && pattern.dropFirst() == host.drop { $0 != "." })
    }
}
