import NIOSSL

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A certificate chain and its private key, with which a server or a client proves who it is.
package struct TLSIdentity: Sendable {
    let chain: [NIOSSLCertificate]
    let key: NIOSSLPrivateKey

    /// Reads two PEM files, which may be the same.
    package init(certificateFile: String, keyFile: String) throws(ConnectionError) {
        do { chain = try TrustRoots.certificates(in: certificateFile) } catch { throw ConnectionError("\(error)") }
        do {
            key = try NIOSSLPrivateKey(bytes: TrustRoots.pemText(at: keyFile), format: .pem)
        } catch {
            let expected = "expected an unencrypted PEM key of the type RSA, P-256, P-384, P-521 or Ed25519, in UTF-8"
            let reason = access(keyFile, R_OK) == 0 ? expected : "it is missing or unreadable"
            throw ConnectionError("cannot read a private key from \(keyFile): \(reason)")
        }
        var configuration = ClientTLS.configuration(self)
        configuration.trustRoots = .certificates([])
        guard (try? NIOSSLContext(configuration: configuration)) != nil else {
            let certificate = chain.count > 1 ? "the first certificate" : "the certificate"
            throw ConnectionError("the key in \(keyFile) does not match \(certificate) in \(certificateFile)")
        }
    }

    package init(certificatePEM: String, keyPEM: String) throws {
        chain = try NIOSSLCertificate.fromPEMBytes(Array(certificatePEM.utf8))
        key = try NIOSSLPrivateKey(bytes: Array(keyPEM.utf8), format: .pem)
    }

    /// The chain's last certificate in DER, which is the closest to a root.
    package func lastCertificate() throws -> [UInt8] { try chain.last?.toDERBytes() ?? [] }

    /// Whether every certificate of the chain is valid by the real clock.
    package var isValidNow: Bool {
        let now = time(nil)
        return chain.allSatisfy { $0.notValidBefore <= now && now <= $0.notValidAfter }
    }

    /// Whether a client accepts the certificate for this name or IP address.
    package func isFor(host: String) -> Bool {
        chain.first.map { ClientTLS.isFor(HTTPAddress.Server(usesTLS: true, host: host, port: 443), $0) } ?? false
    }
}
