import ArgumentParser
import CScheduler0Library
import Logging
import MockCore
import MockServer
import Sockets

/// `serve`, the default: runs the server until it is asked to stop.
struct Serve: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "serve", abstract: "Run the server.")

    @Option(help: "The address to listen on. (default: 127.0.0.1)")
    var host: ListenHost?

    @Option(help: "The port to listen on; 0 picks a free port. (default: 7070)")
    var port: Port?

    @Option(help: ArgumentHelp("Also listen on this Unix socket.", valueName: "path"), completion: .file())
    var unixSocket: String?

    @Option(
        help: ArgumentHelp(
            "Store the data in this SQLite file and in PATH-worlds. (default: in memory)", valueName: "path"),
        completion: .file())
    var database: String?

    @Option(
        help: ArgumentHelp("Write the base URL to this file once connections are accepted.", valueName: "path"),
        completion: .file())
    var readyFile: String?

    @Option(
        help: ArgumentHelp("Exit when the process with this ID exits, such as your script.", valueName: "id"))
    var parent: Int32?

    @Option(help: ArgumentHelp("Threads that serve connections. (default: one per core)", valueName: "count"))
    var threads: Int?

    @Flag(help: "Disable the control API (/__admin) and the web UI.")
    var noAdmin = false

    @Option(help: ArgumentHelp("Require this bearer token for the control API.", valueName: "token"))
    var adminToken: String?

    @Option(
        help: ArgumentHelp(
            "Accept control API requests for this Host, such as mock.example.com. Repeatable.", valueName: "name"))
    var allowedHost: [String] = []

    @OptionGroup var network: NetworkFlags

    @OptionGroup(title: "HTTPS")
    var https: TLSFlags

    @OptionGroup(title: "Worlds")
    var world: WorldFlags

    /// The pytest plugin passes this, so that the worlds which tests share have a test's default profile too.
    @Flag(help: .private)
    var forTests = false

    @OptionGroup(title: "Log")
    var log: LogFlags

    func run() throws {
        let environment = Environment.ofProcess
        var assumed = try options(environment)
        if let line = assumed.world.assumeLevel(environment) { assumed.logger.notice("\(line)") }
        let options = assumed
        let readyFile = try environment.path(readyFile, "ready-file").map { ReadyFile(path: $0) }
        try readyFile?.remove()
        if let parent = try environment.value(parent, "parent") { try ParentWatch.start(parent: parent) }
        if let threads = try environment.value(threads, "threads") {
            guard (1...256).contains(threads) else {
                throw CommandFailure.cannotStart("--threads: \(threads) is not a number from 1 to 256")
            }
            Listener.use(threads: threads)
        }
        DescriptorLimit.raise()
        try waitFor {
            let server = try await MockServer.startForCommand(options)
            StopRequest.handle { _ in _ = Task { try await server.stop() } }
            if let profile = await server.profile() { options.logger.notice("profile \(profile.rawValue)") }
            do {
                try readyFile?.write(server.baseURL)
            } catch {
                try await server.stop()
                throw error
            }
            Standard.output.write("scheduler0-mock listening on \(server.baseURL)\n")
            if terminal_width(Standard.error.number) >= 0 { await Self.printConnection(server, options.admin) }
            try await server.waitUntilStopped()
        }
    }

    /// Prints how to connect. This is only for a terminal, because the API secret must not end up in a log.
    private static func printConnection(_ server: RunningServer, _ admin: AdminAccess) async {
        var rows: [[String]]
        do {
            let login = ResponseField(json: try await server.world().call("GET", "login"), source: "the login")
            let settings = ResponseField(json: try await server.world().call("GET", "settings"), source: "the settings")
            rows = try StatusCommand.connection(
                url: server.baseURL, login: Remote.Login(from: login), settings: Remote.Settings(from: settings))
        } catch {
            Standard.error.write("scheduler0-mock: warning: cannot show how to connect: \(error)\n")
            return
        }
        if case .nobody = admin {} else { rows.insert(["Web UI", server.baseURL], at: 0) }
        Standard.error.write("\n" + Table(rows: rows).lines(on: nil).map { "  \($0)\n" }.joined() + "\n")
    }

    private func options(_ environment: Environment) throws(CommandFailure) -> ServerOptions {
        var options = ServerOptions(world: try world.options(environment), logger: try log.logger(environment))
        if forTests { options.world.useDefaultOfTests() }
        if let value = try environment.value(host, "host") { options.host = value.name }
        if let value = try environment.value(port, "port") { options.port = value.number }
        try network.apply(to: &options, environment)
        options.unixSocketPath = try environment.path(unixSocket, "unix-socket")
        options.databasePath = try environment.path(database, "database")
        guard options.databasePath != "" else { throw .cannotStart("--database: the path is empty") }
        try options.limitAccess(environment, noAdmin: noAdmin, adminToken: adminToken, hosts: allowedHost)
        try https.apply(to: &options, environment)
        return options
    }
}
