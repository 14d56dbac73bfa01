import NIOCore
import NIOSSL

/// The certificate with which a server accepts TLS connections.
package struct ServerCertificate: Sendable {
    package let identity: TLSIdentity
    /// The certificate that a client has to trust, in PEM: the root authority's if it is known, or else the chain's last.
    package let anchor: String
    /// Whether `anchor` is self-signed. Many clients accept no other.
    package let hasRoot: Bool
    let context: NIOSSLContext

    package init(_ identity: TLSIdentity, anchor: String, hasRoot: Bool) throws {
        self.identity = identity
        self.anchor = anchor
        self.hasRoot = hasRoot
        var configuration = TLSConfiguration.makeServerConfiguration(
            certificateChain: identity.chain.map { .certificate($0) }, privateKey: .privateKey(identity.key))
        configuration.minimumTLSVersion = .tlsv12
        configuration.applicationProtocols = ["http/1.1"]
        // `TLSConnection` does not wait for the client's close_notify, so this timer would only hold memory.
        configuration.shutdownTimeout = .zero
        context = try NIOSSLContext(configuration: configuration)
    }
}
