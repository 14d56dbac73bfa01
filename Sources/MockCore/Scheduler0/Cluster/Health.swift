import WireJSON

/// `GET /healthcheck`. Read in source: server-behaviour 11.1; documented: README, Health Monitoring.
enum Health {
    static let handlers: [String: Handler] = ["getHealth": check]

    private static func check(_ request: Request) throws -> HTTPResponse {
        if request.api.engine.store.lostFileError != nil { throw Problem.databaseLost }
        var leader = (id: String(Raft.ownID), address: request.api.options.address)
        let state: String
        switch request.raft.role {
        case .leader: state = "Leader"
        case .shutdown: state = "Shutdown"
        case .candidate:
            state = "Candidate"
            leader = ("", "")
        case .follower(let given):
            state = request.call.isForLeader ? "Leader" : "Follower"
            let url = given ?? request.api.ownLeader(for: request.call)
            let address = url.split(separator: "/", maxSplits: 1).last?.drop { $0 == "/" } ?? ""
            leader = (String(try request.raft.otherNodeID(at: url)), String(address))
        }
        return .success([
            "leaderAddress": .string(leader.address), "leaderId": .string(leader.id),
            "raftStats": try stats(request, state: state),
        ])
    }

    /// The statistics of a one-node cluster. All values are strings, as in Go's Raft library.
    private static func stats(_ request: Request, state: String) throws -> JSON {
        let api = request.api
        let index = JSON.string(String(try api.raftIndex(request.db)))
        let term = try request.raft.term()
        request.raft.showTerm()
        // Only an elected leader writes an entry in the new term.
        let logTerm = JSON.string(String(request.raft.role == .candidate ? term - 1 : term))
        return [
            "applied_index": index, "commit_index": index, "fsm_pending": "0", "last_contact": "0",
            "last_log_index": index, "last_log_term": logTerm, "last_snapshot_index": "0", "last_snapshot_term": "0",
            "latest_configuration": .string("[{Suffrage:Voter ID:1 Address:\(api.options.address)}]"),
            "latest_configuration_index": "1", "num_peers": "0", "protocol_version": "3",
            "protocol_version_max": "3", "protocol_version_min": "0", "snapshot_version_max": "1",
            "snapshot_version_min": "0", "state": .string(state), "term": .string(String(term)),
        ]
    }
}
