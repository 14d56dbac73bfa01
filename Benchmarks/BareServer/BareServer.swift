import Logging
import MockCore
import MockServer
import NIOCore
import NIOHTTP1
import NIOPosix

#if canImport(FoundationEssentials)
    import FoundationEssentials
    import Glibc
#else
    import Foundation
#endif

/// The least a server on SwiftNIO can do: the same bytes for every request. What the benchmark measures scheduler0-mock
/// against.
///
/// Usage: bare-server STATUS BODYFILE
///        bare-server without-record: scheduler0-mock itself, which keeps no record of its requests
@main
enum BareServer {
    static func main() async throws {
        let arguments = CommandLine.arguments
        if arguments.dropFirst() == ["without-record"] { return try await serveWithoutRecord() }
        guard arguments.count == 3, let status = Int(arguments[1]) else { throw WrongArguments() }
        let body = ByteBuffer(bytes: try Data(contentsOf: URL(fileURLWithPath: arguments[2])))
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.backlog, value: 256)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.configureHTTPServerPipeline()
                    try channel.pipeline.syncOperations.addHandler(Answerer(status, body))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        tell("http://127.0.0.1:\(server.localAddress?.port ?? 0)")
        try await server.closeFuture.get()
    }

    private static func serveWithoutRecord() async throws {
        let quiet = Logger(label: "bare-server") { _ in SwiftLogNoOpLogHandler() }
        var options = ServerOptions(world: WorldOptions(), logger: quiet)
        (options.port, options.recordLimit) = (0, 0)
        let server = try await MockServer.start(options)
        tell(server.baseURL)
        try await Task.sleep(for: .seconds(86_400))
        try await server.stop()
    }

    private static func tell(_ url: String) {
        print("bare-server listening on \(url)")
        fflush(nil)
    }

    private struct WrongArguments: Error {}

    private final class Answerer: ChannelInboundHandler {
        typealias InboundIn = HTTPServerRequestPart
        typealias OutboundOut = HTTPServerResponsePart

        private let head: HTTPResponseHead
        private let body: ByteBuffer

        init(_ status: Int, _ body: ByteBuffer) {
            head = HTTPResponseHead(
                version: .http1_1, status: .init(statusCode: status),
                headers: [
                    "Content-Type": "application/json", "Access-Control-Allow-Origin": "*",
                    "Content-Length": String(body.readableBytes),
                ])
            self.body = body
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            // A request with a body is read to its end, as any server has to.
            guard case .end = unwrapInboundIn(data) else { return }
            context.write(wrapOutboundOut(.head(head)), promise: nil)
            context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: nil)
            context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        }
    }
}
