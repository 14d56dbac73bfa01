public import Logging
public import MockCore
package import Sockets

/// What a server is started with.
public struct ServerOptions: Sendable {
    /// The address to listen on: a name, an IPv4 or an IPv6 address.
    public var host = "127.0.0.1"
    /// The port to listen on. With 0 the system chooses a free one.
    public var port = 7070
    /// A Unix socket to listen on beside the port.
    public var unixSocketPath: String?
    /// The data file of the default world, beside which the other worlds are stored; nil keeps all in memory.
    public var databasePath: String?
    /// The options of every world. The server overwrites `address` and `baseURL` once the port is known.
    public var world: WorldOptions
    public var admin = AdminAccess.everyone
    /// Further host names, in lower case, that requests to the control API may use. Unknown names with a dot are
    /// rejected to prevent DNS rebinding.
    public var allowedHosts: Set<String> = []
    /// Origins, such as `http://localhost:5173`, whose web pages may call the Flask-APScheduler API.
    public var allowedOrigins: Set<String> = []
    /// The path prefix of the Flask-APScheduler API, in each world whose settings name no other.
    public var flaskPrefix = "/scheduler"
    /// A PEM file with certificate authorities to trust for webhooks, in addition to the system's.
    public var caFile: String?
    /// With a list, webhooks and their redirects reach only this machine, the host of `world.forwardTo` and these hosts.
    /// An entry is a domain with its subdomains, an IP address, a CIDR block or `*`. With nil, they reach this
    /// machine, its containers, and the host to which a world forwards.
    public var webhookHosts: [String]?
    public var limits = WireLimits()
    /// The maximum number of worlds, not counting the default one. An idle world takes about 20 KiB.
    public var worldLimit = 50_000
    /// The maximum number of rows in each request log and delivery log. Zero turns logs and recordings off.
    public var recordLimit = 20_000
    /// How long a stop waits for requests in flight before it closes their connections.
    public var stopLimit = Duration.seconds(4)
    public var logger: Logger
    package var instruments = Instruments()
    /// With a certificate, the port serves HTTPS as well as HTTP.
    package var certificate: ServerCertificate?

    /// The options for a test: any free port, no log, and the seed `quickstart`.
    public init() {
        self.init(world: WorldOptions(), logger: Logger(label: "scheduler0-mock") { _ in SwiftLogNoOpLogHandler() })
        port = 0
    }

    public init(world: WorldOptions, logger: Logger) {
        self.world = world
        self.logger = logger
    }
}
