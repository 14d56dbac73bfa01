import NIOCore

/// Notices bare line feeds in the head of a connection's first response. The parser's error does not name this cause.
final class LineEndingCheck: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private(set) var sawBareLineFeed = false
    private var lastFourBytes: UInt32 = 0
    private var isDone = false

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        for byte in unwrapInboundIn(data).readableBytesView {
            if isDone { break }
            sawBareLineFeed = byte == 0x0A && lastFourBytes & 0xFF != 0x0D
            lastFourBytes = lastFourBytes << 8 | UInt32(byte)
            isDone = sawBareLineFeed || lastFourBytes == 0x0D0A_0D0A
        }
        context.fireChannelRead(data)
    }
}
