import NIOSSL

/// A certificate chain and its private key, for servers that require mutual TLS.
package struct ClientCertificate: Sendable {
    let chain: [NIOSSLCertificate]
    let key: NIOSSLPrivateKey

    /// Reads two PEM files, which may be the same.
    package init(certificateFile: String, keyFile: String) throws(ConnectionError) {
        do { chain = try TrustRoots.certificates(in: certificateFile) } catch { throw ConnectionError("\(error)") }
        do {
            key = try NIOSSLPrivateKey(bytes: TrustRoots.pemText(at: keyFile), format: .pem)
        } catch {
            throw ConnectionError("cannot read a private key from \(keyFile): expected an unencrypted PEM key")
        }
        var configuration = ClientTLS.configuration(self)
        configuration.trustRoots = .certificates([])
        guard (try? NIOSSLContext(configuration: configuration)) != nil else {
            throw ConnectionError("the key in \(keyFile) does not match the certificate in \(certificateFile)")
        }
    }
}
