import ArgumentParser
import ContractReport
import MockCore
import MockServer
import OpenAPIContract
import Scheduler0MockUserInput
import Sockets
import WireJSON

/// The options of the commands that control a running server.
struct RemoteFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The server's base URL. (default: SCHEDULER0_MOCK_URL, SCHEDULER0_BASE_URL, or where serve listens)",
            valueName: "url"))
    var url: String?

    @Option(help: ArgumentHelp("The world to use. (default: the one in the URL)", valueName: "name"))
    var world: String?

    @Option(help: ArgumentHelp("The token that the server was started with.", valueName: "token"))
    var adminToken: String?

    @Flag(help: "Print JSON.")
    var json = false

    /// What a command does about a world that does not exist.
    enum MissingWorld {
        /// The error names what has not happened, if the user might wonder.
        case refuse(String? = nil)
        case create
        /// The error is that of a server which has not started yet.
        case wait
    }

    /// A client for the chosen world, once the server has responded.
    func connect(_ environment: Environment = .ofProcess, missingWorld: MissingWorld = .refuse()) throws
        -> ControlClient
    {
        let exported = environment.variables["SCHEDULER0_BASE_URL"].flatMap { $0.isEmpty ? nil : $0 }
        let text = try environment.value(url, "url") ?? exported ?? environment.localServerURL
        let base: String
        do { base = try BaseURL(text).root } catch { throw CommandFailure.cannotStart("--url: \(error)") }
        let parts = base.split(separator: "/worlds/", maxSplits: 1).map(String.init)
        var client = ControlClient(
            url: parts[0], token: try environment.value(adminToken, "admin-token"),
            printsJSON: try environment.isSet(json, "json"))
        // A variable may have been set for this command alone.
        if url != nil || parts[0] != WorldOptions.usualBaseURL { client.options = ["--url", parts[0]] }
        client.skipsTLS = try waitFor { [http = client.http] in await http.isLocalMockWithTLS(base) }
        let list = try client.call("GET", "worlds")
        guard list.json["worlds"]?.arrayValue != nil else { throw client.notAMock }
        // A server whose database is lost fails its health check, and its data must still be within reach.
        if let version = (try? client.call("GET", "health"))?.json["version"]?.printable,
            let problem = versionProblem(ofServer: SecretMask.masked(url: client.url), version, for: "this command")
        {
            throw CommandFailure.cannotStart(problem)
        }
        let worlds = try list.required("worlds", as: [Remote.World].self)
        let segment = try environment.value(world, "world").map(PercentEncoding.segment) ?? parts.dropFirst().first
        guard let segment else { return client }
        let name = PercentEncoding.decoded(segment[...])
        client.options += name.hasPrefix("-") ? ["--world=\(name)"] : ["--world", name]
        guard name != "default" else { return client }
        client.url += "/worlds/\(segment)"
        guard !worlds.contains(where: { $0.name == name }) else { return client }
        let missing = "the world '\(PlainText.oneLine(name))' does not exist"
        switch missingWorld {
        case .wait: throw CommandFailure.noServer(missing)
        case .refuse(let consequence):
            let names = PlainText.list(worlds.map { PlainText.oneLine($0.name) }, limit: 20)
            throw CommandFailure.cannotStart(
                missing + (consequence.map { "; \($0)" } ?? "")
                    + ". The server has these: \(names). \(client.hint("reset")) creates it.")
        case .create:
            try client.call("GET", "clock")
            client.note("World '\(name)' did not exist; created it from the seed.")
            return client
        }
    }
}
