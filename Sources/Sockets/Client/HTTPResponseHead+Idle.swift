package import NIOHTTP1

extension HTTPResponseHead {
    /// Whether this is how some servers close an idle connection (RFC 9110, 15.5.9). On a reused connection it may have
    /// been sent before the request arrived.
    package var isIdleTimeout: Bool { status.code == 408 && !isKeepAlive }
}
