package import CivilTime
package import ContractReport
package import Logging
package import OpenAPIContract
package import Sockets
package import WireJSON

package struct ProxyOptions: Sendable {
    package var target: ProxyTarget
    /// The address to listen on: a name, an IPv4 or an IPv6 address.
    package var host = "127.0.0.1"
    /// With 0, the system chooses a free port.
    package var port = 7071
    package var document: OpenAPIDocument
    /// The document's JSON, for the coverage of response fields.
    package var documentSource: JSON?
    package var location = APILocation()
    /// The time allowed from the end of a request to the response's headers, or to its end if the body is buffered.
    package var timeout = Duration.seconds(60)
    /// JSON bodies up to this size are buffered and validated. Longer ones are streamed without validation.
    package var heldBodyLimitBytes = 8 << 20
    /// Whether the proxy replaces a response that violates the contract with a 502.
    package var answersErrors = false
    /// Whether a request that violates the OpenAPI document fails the run.
    package var strictRequests = false
    /// Whether input that the server ignores is a contract violation.
    package var failsOnIgnored = false
    /// Deviations of the real server that are listed in the report without failing it.
    package var knownDeviations: [KnownDeviation] = []
    /// The report keeps this many findings with their exchanges, and only counts further ones.
    package var findingLimit = 200
    /// The bodies that the report keeps with a finding are truncated to this size.
    package var keptBodyLimitBytes = 32 << 10
    package var minimumCoverage: Double?
    /// A PEM file of certificate authorities to trust for the target, in addition to the system's.
    package var caFile: String?
    /// Opens the connections to the target. If set, `caFile` is not used.
    package var dialer: Dialer?
    /// The maximum number of simultaneous client connections. The system's own limit may be lower.
    package var connectionLimit = 10_000
    /// How long a shutdown waits for requests in flight before it closes their connections.
    package var stopLimit = Duration.seconds(4)
    /// The wall clock, for the report.
    package var wall: @Sendable () -> Instant
    package var logger: Logger

    package init(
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
