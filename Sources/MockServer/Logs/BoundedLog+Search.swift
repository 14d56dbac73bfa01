import CivilTime
import MockCore

extension BoundedLog where Row: SearchableRow {
    /// After reading this many bytes, a search lets other work run and checks that its client is still connected.
    private static var bytesBetweenPauses: Int { 256 << 10 }

    /// Responds to a control call that may have the parameter `search`. The search runs outside the world's actor.
    ///
    /// - Parameter list: Makes the response in a turn of the actor. Its `isFound` says whether the search matched a
    /// row.
    func searching(
        _ filters: ControlValues, in actor: isolated WorldActor,
        list: (WorldTurn, _ isFound: (Row) -> Bool) throws -> HandlerResult
    ) async -> HTTPResponse {
        let search: LogSearch
        do { search = try LogSearch(filters) } catch { return error.response }
        guard !search.isEmpty else {
            return await actor.resolve(writes: false) { turn in HandlerResult { try list(turn) { _ in true } } }
        }
        let clock = WallClock()
        while true {
            let written = writeCount
            let tasks: [String: String]
            do { tasks = try search.tasks(in: actor.turn.world) } catch { return .control(error: error) }
            guard let found = await LongWork.run({ await self.ids(matching: search, tasks: tasks) }) else {
                let hint = "keep the connection open until the response has come"
                return ControlError(status: 400, error: "the client left during the search", hint: hint).response
            }
            var searchesAgain = false
            let response = await actor.resolve(writes: false) { turn in
                HandlerResult {
                    let result = try list(turn) { found.contains($0.id) }
                    guard case .wait(var wait) = result else { return result }
                    wait.bound = wait.bound - .milliseconds(Int64(clock.uptime / .milliseconds(1)))
                    let hasChanged = try writeCount != written || search.tasks(in: turn.world) != tasks
                    searchesAgain = hasChanged && wait.bound > .zero && !Task.isCancelled
                    return searchesAgain ? .response(wait.meanwhile) : .wait(wait)
                }
            }
            if !searchesAgain { return response }
        }
    }

    /// Returns nil if the task was cancelled.
    func ids(matching search: LogSearch, tasks: [String: String]) async -> Set<Int64>? {
        var (found, bytes) = (Set<Int64>(), 0)
        for row in all {
            if bytes > Self.bytesBetweenPauses {
                bytes = 0
                await Task.yield()
                if Task.isCancelled { return nil }
            }
            bytes += row.bytes
            if search.matches(row, searchEntry(of: row), tasks: tasks) { found.insert(row.id) }
        }
        return found
    }
}

extension HandlerResult {
    fileprivate init(catching handler: () throws -> HandlerResult) {
        do { self = try handler() } catch { self = .response(.control(error: error)) }
    }
}
