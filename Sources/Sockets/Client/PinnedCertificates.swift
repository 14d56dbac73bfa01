import NIOCore
import NIOSSL

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The certificates in `--ca-file` that belong to the server itself rather than to an authority.
///
/// curl and Go trust a server that presents one of them. BoringSSL does so only if it may also sign certificates.
struct PinnedCertificates: Sendable {
    private let server: HTTPAddress.Server
    private let certificates: [NIOSSLCertificate]

    /// Nil unless one of `trusted` names the server and is valid now.
    init?(for server: HTTPAddress.Server, among trusted: [NIOSSLCertificate]) {
        let now = time(nil)
        self.server = server
        certificates = trusted.filter {
            $0.notValidBefore <= now && now <= $0.notValidAfter && ClientTLS.isFor(server, $0)
        }
        if certificates.isEmpty { return nil }
    }

    /// Starts TLS. The result succeeds when the server has presented one of the certificates.
    func startTLS(on channel: any Channel, _ context: NIOSSLContext, within limit: TimeAmount) throws
        -> EventLoopFuture<Void>
    {
        let loop = channel.eventLoop
        let presented = loop.makePromise(of: Void.self)
        let timer = loop.scheduleTask(in: limit) { presented.fail(ChannelError.connectTimeout(limit)) }
        presented.futureResult.whenComplete { _ in timer.cancel() }
        channel.closeFuture.whenComplete { _ in presented.fail(ChannelError.ioOnClosedChannel) }
        let name = HTTPAddress.Server.addressBytes(server.host) == nil ? server.canonicalHost : nil
        let handler = try NIOSSLClientHandler(
            context: context, serverHostname: name,
            customVerificationCallback: { [certificates] chain, verdict in
                // A rejection closes the channel.
                guard let leaf = chain.first, certificates.contains(leaf) else { return verdict.succeed(.failed) }
                verdict.succeed(.certificateVerified)
                presented.succeed(())
            })
        try channel.pipeline.syncOperations.addHandler(handler)
        return presented.futureResult
    }
}
