import MockCore
import MockServer
import Sockets

extension MockServer {
    /// Starts a server for a command, whose failure is one line for the person at the keyboard.
    static func startForCommand(_ options: ServerOptions) async throws(CommandFailure) -> RunningServer {
        do {
            return try await start(options)
        } catch {
            guard case .document(_, let path) = options.world.seed else { throw .cannotStart(error.description) }
            throw .cannotStart(SeedFile(path: path).addingLine(to: error.description))
        }
    }
}
