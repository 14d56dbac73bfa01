import MockCore
import MockEngine

extension Worlds {
    /// Keeps both files complete without their logs whenever they are not in use, until they are closed.
    func rest(_ file: WorldsFile) async {
        for await _ in file.writes {
            var isAtRest = false
            while !isAtRest {
                try? await Task.sleep(for: .milliseconds(200))
                let database = await find(.default)?.withTurn { $0.world.restDatabase() }
                isAtRest = file.rest() && database != false
            }
        }
    }
}
