package import NIOCore
package import NIOHTTP1
import NIOPosix
import NIOSSL
import Synchronization

/// Opens connections to other servers: TCP, TLS for https, and HTTP/1.1 on top.
package final class Dialer: Sendable {
    private let caFile: String?
    private let environment: [String: String]?
    private let identity: TLSIdentity?
    private let proxy: ForwardProxy?
    /// These headers are added to every request.
    package let headers: [(name: String, value: String)]
    /// This is created at the first https connection, because reading the root certificates takes longer than a
    /// request.
    private let tls = Mutex<(context: NIOSSLContext, given: [NIOSSLCertificate])?>(nil)

    /// - Parameters:
    ///   - caFile: A PEM file with certificate authorities to trust besides the system's, see ``TrustRoots``.
    ///   - environment: Where `SSL_CERT_FILE` and `SSL_CERT_DIR` are looked for; nil is this process's.
    package convenience init(trusting caFile: String? = nil, environment: [String: String]? = nil) {
        self.init(trusting: caFile, environment: environment, identity: nil, proxy: nil, headers: [])
    }

    package init(
        trusting caFile: String?, environment: [String: String]?, identity: TLSIdentity?, proxy: ForwardProxy?,
        headers: [(name: String, value: String)]
    ) {
        self.caFile = caFile
        self.environment = environment
        self.identity = identity
        self.proxy = proxy
        self.headers = headers
    }

    /// Opens a connection on the caller's event loop, which avoids a hop between threads. The pipeline adds no framing
    /// headers, and passes interim responses on.
    ///
    /// - Parameter setUp: Adds the handlers that read the responses. It is called on the event loop.
    package func connect(
        to server: HTTPAddress.Server, on eventLoop: any EventLoop, within limit: TimeAmount,
        setUp: @escaping @Sendable (any Channel) throws -> Void
    ) -> EventLoopFuture<any Channel> {
        @Sendable func opened() -> EventLoopFuture<any Channel> {
            proxy.map { open(server, through: $0, on: eventLoop, within: limit) }
                ?? Self.open(server, on: eventLoop, within: limit)
        }
        guard server.usesTLS, caFile != nil, let trust = try? trust(),
            let pinned = PinnedCertificates(for: server, among: trust.given)
        else { return start(opened(), server, addsTLS: server.usesTLS, setUp) }
        let secured = Self.prepare(opened()) { try pinned.startTLS(on: $0, trust.context, within: limit) }
        return start(secured, server, addsTLS: false, setUp).flatMapError { error in
            // The server may have another certificate, from an authority that is trusted.
            guard (error as? ChannelError) == .ioOnClosedChannel else { return eventLoop.makeFailedFuture(error) }
            return self.start(opened(), server, addsTLS: true, setUp)
        }
    }

    private func start(
        _ opened: EventLoopFuture<any Channel>, _ server: HTTPAddress.Server, addsTLS: Bool,
        _ setUp: @escaping @Sendable (any Channel) throws -> Void
    ) -> EventLoopFuture<any Channel> {
        Self.prepare(opened) { channel in
            if addsTLS { try self.addTLS(for: server, to: channel) }
            try Self.addHTTP(to: channel)
            try self.addRewriter(for: server, to: channel)
            try setUp(channel)
            guard channel.isActive else { throw ChannelError.ioOnClosedChannel }
            // The handlers were added after the channel became active, so they need that event again.
            try channel.pipeline.syncOperations.context(handlerType: LineEndingCheck.self).fireChannelActive()
            return channel.eventLoop.makeSucceededVoidFuture()
        }
    }

    /// Opens a TCP connection. The resolver runs on another thread and is skipped where the address is known.
    private static func open(
        _ server: HTTPAddress.Server, on eventLoop: any EventLoop, within limit: TimeAmount
    ) -> EventLoopFuture<any Channel> {
        @Sendable func connect(_ host: String) -> EventLoopFuture<any Channel> {
            let bootstrap = ClientBootstrap(group: eventLoop).connectTimeout(limit)
            guard let address = try? SocketAddress(ipAddress: host, port: server.port) else {
                return bootstrap.connect(host: host, port: server.port)
            }
            return bootstrap.connect(to: address)
        }
        guard server.isLocalhost else { return connect(server.host) }
        return connect("127.0.0.1").flatMapError { first in
            guard first is IOError else { return eventLoop.makeFailedFuture(first) }
            return connect("::1").flatMapErrorThrowing { second in throw second is IOError ? first : second }
        }
    }

    private func open(
        _ server: HTTPAddress.Server, through proxy: ForwardProxy, on eventLoop: any EventLoop, within limit: TimeAmount
    ) -> EventLoopFuture<any Channel> {
        Self.prepare(Self.open(proxy.server, on: eventLoop, within: limit)) { channel in
            if proxy.server.usesTLS { try self.addTLS(for: proxy.server, to: channel) }
            guard server.usesTLS else { return eventLoop.makeSucceededVoidFuture() }
            return ProxyTunnel.open(on: channel, to: server, authorization: proxy.authorization, within: limit)
        }.flatMapErrorThrowing { error in
            throw ConnectionError("proxy \(proxy.server.authority): \(NetworkErrorWords.describe(error))")
        }
    }

    /// Runs `step` once the channel is open and has delivered its current event. Closes the channel if `step` fails.
    private static func prepare(
        _ opened: EventLoopFuture<any Channel>,
        _ step: @escaping @Sendable (any Channel) throws -> EventLoopFuture<Void>
    ) -> EventLoopFuture<any Channel> {
        opened.flatMap { channel in
            let done = channel.eventLoop.submit { try step(channel) }.flatMap { $0 }
            done.whenFailure { _ in channel.close(promise: nil) }
            return done.map { channel }
        }
    }

    private func addTLS(for server: HTTPAddress.Server, to channel: any Channel) throws {
        try channel.pipeline.syncOperations.addHandler(ClientTLS.handler(for: server, trust().context))
    }

    private func addRewriter(for server: HTTPAddress.Server, to channel: any Channel) throws {
        // In a tunnel the proxy does not see the request.
        let reader = server.usesTLS ? nil : proxy
        guard reader != nil || !headers.isEmpty else { return }
        var fields = HTTPHeaders(headers.map { ($0.name, $0.value) })
        if let login = reader?.authorization { fields.add(name: "Proxy-Authorization", value: login) }
        try channel.pipeline.syncOperations.addHandler(
            RequestRewriter(headers: fields, origin: reader == nil ? "" : "http://\(server.authority)"))
    }

    /// The context for all TLS connections, and the certificates of `caFile`.
    private func trust() throws -> (context: NIOSSLContext, given: [NIOSSLCertificate]) {
        try tls.withLock { known in
            if let known { return known }
            let roots = try TrustRoots(caFile: caFile, environment: environment)
            let made = (context: try roots.tlsContext(identity), given: roots.certificates)
            known = made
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
        try pipeline.addHandler(LineEndingCheck())
        try pipeline.addHandler(HTTPRequestEncoder(configuration: encoding))
        try pipeline.addHandler(ByteToMessageHandler(decoder))
    }
}

extension NIOHTTPDecoderLimitConfiguration {
    /// Limits above those of any server, so that it is the server that rejects a long head, and never this parser.
    package static var beyondAnyServer: NIOHTTPDecoderLimitConfiguration {
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = 512 << 10
        limits.maxHeaderListSize = 2 << 20
        limits.maxHeaderFieldCount = 2_000
        return limits
    }
}
