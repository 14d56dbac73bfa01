import NIOCore
import NIOHTTP1

/// Adds what gateways and proxies require to each request. It runs below the code that records requests, so the values
/// do not reach a report.
final class RequestRewriter: ChannelOutboundHandler {
    typealias OutboundIn = HTTPClientRequestPart
    typealias OutboundOut = HTTPClientRequestPart

    private let headers: HTTPHeaders
    private let origin: String

    /// - Parameters:
    ///   - headers: Replace the request's headers of the same names.
    ///   - origin: Put before the path, for a proxy; otherwise empty.
    init(headers: HTTPHeaders, origin: String) {
        self.headers = headers
        self.origin = origin
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .head(var head) = unwrapOutboundIn(data) else { return context.write(data, promise: promise) }
        for header in headers { head.headers.remove(name: header.name) }
        head.headers.add(contentsOf: headers)
        if head.uri != "*" { head.uri = origin + head.uri }
        context.write(wrapOutboundOut(.head(head)), promise: promise)
    }
}
