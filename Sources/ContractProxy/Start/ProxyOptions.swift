public import CivilTime
package import ContractReport
public import Logging
public import OpenAPIContract
package import Sockets
public import WireJSON

/// What a proxy is started with.
public struct ProxyOptions: Sendable {
    public var target: ProxyTarget
    /// The address to listen on: a name, an IPv4 or an IPv6 address.
    public var host = "127.0.0.1"
    /// 0 is any free port.
    public var port = 7071
    public var document: OpenAPIDocument
    /// The document's JSON, for the coverage of response fields.
    public var documentSource: JSON?
    /// How long a response may take: from the request's end to the response's head, and to its end when it is held.
    public var timeout = Duration.seconds(60)
    /// The longest JSON body that is held to be checked; longer ones stream.
    public var heldBodyLimitBytes = 8 << 20
    /// Whether a contract violation is answered 502 in place of what the target answered.
    public var answersErrors = false
    /// Whether a request that breaks the document is a contract violation.
    public var strictRequests = false
    /// Whether input that the server ignores is a contract violation.
    package var failsOnIgnored = false
    /// Deviations of the real server that are listed in the report without failing it.
    package var knownDeviations: [KnownDeviation] = []
    /// Findings kept with their exchange; more are only counted.
    public var findingLimit = 200
    /// Of each body of a finding that is kept.
    public var keptBodyLimitBytes = 32 << 10
    public var minimumCoverage: Double?
    /// A PEM file with certificate authorities that a target with TLS may be signed by, besides the system's.
    public var caFile: String?
    /// Opens the connections to the target. If set, `caFile` is not used.
    package var dialer: Dialer?
    /// Connections held at once, as far as the system lets us.
    public var connectionLimit = 10_000
    /// How long a stop may take before what is in flight is broken off.
    public var stopLimit = Duration.seconds(4)
    /// The wall clock, for the report.
    public var wall: @Sendable () -> Instant
    public var logger: Logger

    public init(
        target: ProxyTarget, document: OpenAPIDocument, documentSource: JSON? = nil, logger: Logger,
        wall: @escaping @Sendable () -> Instant
    ) {
        self.target = target
        self.document = document
        self.documentSource = documentSource
        self.logger = logger
        self.wall = wall
    }
}
