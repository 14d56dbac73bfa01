import NIOCore

/// Asks a proxy for a tunnel with CONNECT (RFC 9110, 9.3.6), and leaves the pipeline once it is open.
final class ProxyTunnel: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer

    private static let headLimitBytes = 64 << 10

    private let opened: EventLoopPromise<Void>
    private var head: [UInt8] = []

    private init(_ opened: EventLoopPromise<Void>) { self.opened = opened }

    /// Call on the channel's event loop. The caller closes the channel after a failure.
    static func open(
        on channel: any Channel, to server: HTTPAddress.Server, authorization: String?, within limit: TimeAmount
    ) -> EventLoopFuture<Void> {
        let opened = channel.eventLoop.makePromise(of: Void.self)
        do { try channel.pipeline.syncOperations.addHandler(ProxyTunnel(opened)) } catch { opened.fail(error) }
        let timer = channel.eventLoop.scheduleTask(in: limit) {
            opened.fail(ConnectionError("no response to CONNECT in time"))
        }
        let target = server.port == 443 ? "\(server.authority):443" : server.authority
        let login = authorization.map { "Proxy-Authorization: \($0)\r\n" } ?? ""
        channel.writeAndFlush(
            ByteBuffer(string: "CONNECT \(target) HTTP/1.1\r\nHost: \(target)\r\n\(login)\r\n"), promise: nil)
        return opened.futureResult.always { _ in timer.cancel() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        head.append(contentsOf: unwrapInboundIn(data).readableBytesView.filter { $0 != UInt8(ascii: "\r") })
        let isComplete = head.firstRange(of: Array("\n\n".utf8)) != nil
        guard isComplete || head.count > Self.headLimitBytes else { return }
        let words = String(decoding: head.prefix(32), as: UTF8.self).split(whereSeparator: \.isWhitespace)
        guard isComplete, words.count > 1, words[0].hasPrefix("HTTP/1."), let status = Int(words[1]) else {
            return opened.fail(ConnectionError("its response to CONNECT is not HTTP"))
        }
        guard (200..<300).contains(status) else {
            let advice = status == 407 ? "; give its login as http://user:password@host:port" : ""
            return opened.fail(ConnectionError("it refused CONNECT with status \(status)\(advice)"))
        }
        context.pipeline.syncOperations.removeHandler(context: context, promise: opened)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { opened.fail(error) }

    func channelInactive(context: ChannelHandlerContext) { opened.fail(ChannelError.ioOnClosedChannel) }
}
