import Logging
import MockCore
import Sockets

/// The parts of a server that are created once its port is known, including the router and the default world.
struct Opened {
    let baseURL: String
    let port: Int
    let router: Router
    let deliveryClient: HTTPDeliveryClient
    let lock: DataFileLock?

    init(_ options: ServerOptions, port: Int) throws(StartError) {
        self.port = port
        deliveryClient = HTTPDeliveryClient(
            trusting: options.caFile, ownServers: options.httpsServers(port: port),
            hosts: try Self.webhookHosts(options))
        baseURL = options.baseURL(port: port)
        var world = options.world
        world.address = Listener.Address.tcp(host: options.host, port: port).description
        world.baseURL = baseURL
        if options.flaskPrefix != FlaskSettings.defaultPrefix { world.flask.prefix = options.flaskPrefix }
        let document: APIDocument
        switch APIDocument.builtIn {
        case .success(let builtIn): document = builtIn
        case .failure(let error):
            throw StartError("the OpenAPI document compiled into this program cannot be used: \(error)")
        }
        try Self.checkControlTable()
        let clock = WallClock()
        let statistics = Statistics()
        if let report = options.instruments.report { statistics.startReport(with: report) }
        let worlds: Worlds
        do {
            lock = try options.databasePath.map { path throws(StartError) in try DataFileLock(path) }
            if lock?.hasHardLink == true {
                options.logger.warning(
                    "the database has a hard link; after a crash, opening it under its other name can corrupt it")
            }
            worlds = try Worlds(
                Worlds.Recipe(
                    options: world, databasePath: options.databasePath, document: document, clock: clock,
                    deliveryClient: deliveryClient, statistics: statistics, logger: options.logger,
                    limit: options.worldLimit, logBudget: LogBudget(maximumRows: options.recordLimit),
                    instruments: options.instruments, certificate: options.certificate))
        } catch {
            throw Self.reason(error, options)
        }
        router = Router(
            worlds: worlds,
            admin: Admin(
                access: options.admin,
                pages: BrowserGuard(allowedHosts: options.allowedHosts, allowedOrigins: options.allowedOrigins),
                worlds: worlds),
            isStrict: options.world.strictContract,
            document: document, statistics: statistics, clock: clock,
            logger: options.logger)
    }

    private static func webhookHosts(_ options: ServerOptions) throws(StartError) -> WebhookHosts {
        let target = options.world.forwardTo.flatMap { HTTPAddress($0)?.server.host }
        do { return try WebhookHosts(options.webhookHosts, implied: [options.host, target].compactMap(\.self)) } catch {
            throw StartError("webhookHosts: \(error)")
        }
    }

    private static func checkControlTable() throws(StartError) {
        let mismatches: [String]
        do { mismatches = ControlTable.mismatches(with: try ControlDocument.builtIn) } catch {
            mismatches = [error.error]
        }
        guard mismatches.isEmpty else {
            throw StartError("the control API of this program is inconsistent: \(mismatches.joined(separator: "; "))")
        }
    }

    private static func reason(_ error: any Error, _ options: ServerOptions) -> StartError {
        if let error = error as? StartError { return error }
        if error is WorldError {
            return StartError(options.world.seedPath.map { SeedFile(path: $0).message(for: error) } ?? "\(error)")
        }
        let file = options.databasePath.map { "the data file \($0) cannot be used: " } ?? ""
        return StartError("\(file)\(error)")
    }
}
