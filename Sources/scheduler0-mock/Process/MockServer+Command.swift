import MockServer
import Sockets

extension MockServer {
    /// Starts a server, and turns a failure into a one-line message and exit code 2.
    static func startForCommand(_ options: ServerOptions) async throws(CommandFailure) -> RunningServer {
        var options = options
        options.instruments.inputFiles = { InputPaths.labels }
        do { return try await start(options) } catch { throw .cannotStart(error.description) }
    }
}
