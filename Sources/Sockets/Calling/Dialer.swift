public import NIOCore
public import NIOHTTP1
import NIOPosix
import NIOSSL
import Synchronization

/// Opens connections to other servers: TCP, TLS for https, and HTTP/1.1 on top.
public final class Dialer: Sendable {
    private let caFile: String?
    private let environment: [String: String]?
    /// Made for the first https address: reading the roots takes longer than a call.
    private let tls = Mutex<NIOSSLContext?>(nil)

    /// - Parameters:
    ///   - caFile: A PEM file with certificate authorities to trust besides the system's, see ``TrustRoots``.
    ///   - environment: Where `SSL_CERT_FILE` and `SSL_CERT_DIR` are looked for; nil is this process's.
    public init(trusting caFile: String? = nil, environment: [String: String]? = nil) {
        self.caFile = caFile
        self.environment = environment
    }

    /// Connects on the event loop of whoever needs the connection, without a hop between the two. Framing and interim
    /// answers pass as they come.
    ///
    /// - Parameter setUp: Adds what is to read the answers; called on the event loop.
    public func connect(
        to server: HTTPAddress.Server, on eventLoop: any EventLoop, within limit: TimeAmount,
        setUp: @escaping @Sendable (any Channel) throws -> Void
    ) -> EventLoopFuture<any Channel> {
        ClientBootstrap(group: eventLoop)
            .connectTimeout(limit)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    if server.usesTLS { try channel.pipeline.syncOperations.addHandler(self.tlsHandler(server)) }
                    try Self.addHTTP(to: channel)
                    try setUp(channel)
                }
            }
            .connect(host: server.host, port: server.port)
    }

    private func tlsHandler(_ server: HTTPAddress.Server) throws -> NIOSSLClientHandler {
        // TLS names hosts, not addresses.
        let isAddress = (try? SocketAddress(ipAddress: server.host, port: server.port)) != nil
        return try NIOSSLClientHandler(context: context(), serverHostname: isAddress ? nil : server.host)
    }

    private func context() throws -> NIOSSLContext {
        try tls.withLock { context in
            if let context { return context }
            let made = try TrustRoots(caFile: caFile, environment: environment).tlsContext()
            context = made
            return made
        }
    }

    private static func addHTTP(to channel: any Channel) throws {
        var encoding = HTTPRequestEncoder.Configuration()
        encoding.automaticallySetFramingHeaders = false
        let decoder = HTTPResponseDecoder(
            leftOverBytesStrategy: .dropBytes, informationalResponseStrategy: .forward,
            limitConfiguration: .beyondAnyServer)
        let pipeline = channel.pipeline.syncOperations
        try pipeline.addHandler(HTTPRequestEncoder(configuration: encoding))
        try pipeline.addHandler(ByteToMessageHandler(decoder))
    }
}

extension NIOHTTPDecoderLimitConfiguration {
    /// More than any server sends or takes, so that a refusal of a long head is the server's own.
    public static var beyondAnyServer: NIOHTTPDecoderLimitConfiguration {
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = 512 << 10
        limits.maxHeaderListSize = 2 << 20
        limits.maxHeaderFieldCount = 2_000
        return limits
    }
}
