public import Logging
public import MockCore

/// What a server is started with.
public struct ServerOptions: Sendable {
    /// The address to listen on: a name, an IPv4 or an IPv6 address.
    public var host = "127.0.0.1"
    /// 0 is any free port.
    public var port = 7070
    /// A Unix socket to listen on beside the port.
    public var unixSocketPath: String?
    /// The data file of the default world; nil keeps it in memory.
    public var databasePath: String?
    /// What each world is made from. `address` and `baseURL` are set here once the port is known.
    public var world: WorldOptions
    public var admin = AdminAccess.everyone
    /// Names with a dot, in lower case, under which the control API may be called. (Others may be a stranger's page.)
    public var allowedHosts: Set<String> = []
    /// Origins, such as `http://localhost:5173`, whose web pages may call the Flask-APScheduler API.
    public var allowedOrigins: Set<String> = []
    /// Where each world answers as Flask-APScheduler.
    public var flaskPrefix = "/scheduler"
    /// A PEM file with certificate authorities that receivers of webhooks may be signed by, besides the system's.
    public var caFile: String?
    public var limits = WireLimits()
    /// Worlds beside the default one. One that rests takes some 20 KiB.
    public var worldLimit = 50_000
    /// Requests, and webhooks, that a world remembers; with 0 it keeps no log.
    public var recordLimit = 20_000
    /// How long a stop may take before what is in flight is broken off.
    public var stopLimit = Duration.seconds(4)
    public var logger: Logger
    package var instruments = Instruments()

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
