import MockCore

extension Worlds {
    /// The response of the server's own health checks, if one of its files can store no write.
    func failedHealthCheck() async -> HTTPResponse? {
        guard let file, let world = find(.default) else { return nil }
        if await world.withTurn({ $0.world.hasLostDatabase }) { return AdminProblem.lostDatabase.response }
        // Waiting for a locked file must not hold up this thread's other connections.
        return await LongWork.run { await self.error(of: file)?.response }
    }

    private func error(of file: WorldsFile) async -> ControlError? {
        do { try file.checkWritable() } catch { return .cannotWrite(file, error) }
        // A full disk shows only in a real write.
        for name in file.failedWorlds.compactMap({ WorldName($0) }) {
            let error = await find(name)?.withTurn { turn in
                turn.world.storeChanges()
                return turn.world.storageError
            }
            if let error { return error }
        }
        return nil
    }
}
