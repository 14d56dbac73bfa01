/// The server's size limits and timeouts for connections.
public struct WireLimits: Sendable {
    /// The longest request body. A longer one gets a 413.
    public var bodyBytes = 8 << 20
    /// The longest state document. A longer one gets a 413, and any above `bodyBytes` is buffered in a file.
    public var stateBytes = 8 << 30
    /// The longest request target and the longest single header. A longer one gets a 431.
    public var headFieldBytes = 32 << 10
    /// The longest request head. A longer one gets a 431.
    public var headBytes = 64 << 10
    /// The maximum number of headers. A request with more gets a 431.
    public var headFields = 200
    /// The maximum number of open connections, if the system allows that many. At the limit, a new connection replaces
    /// the one that has been idle longest, or waits if all are busy.
    public var connections = 10_000
    /// How long a connection may stay open between two requests. The default exceeds the 90 s after which Go's client
    /// drops an idle connection, so that the server never closes one just as that client reuses it.
    public var idle = Duration.seconds(120)
    /// How long a request's head may take from its first byte, even if bytes keep arriving.
    public var head = Duration.seconds(10)
    /// How long a request's body may take from the end of its head, even if bytes keep arriving.
    public var body = Duration.seconds(30)
    /// How long a client may go without reading any of its response. The whole response has no time limit.
    public var write = Duration.seconds(30)
    /// How long the server reads and discards input after a connection's last response. Closing at once would reset the
    /// connection, and the client could lose the response.
    public var linger = Duration.seconds(2)

    public init() {}
}
