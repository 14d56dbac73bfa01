import WireJSON

/// `GET /healthcheck`. Read in source: server-behaviour 11.1; documented: README, Health Monitoring.
enum Health {
    static let handlers: [String: Handler] = ["getHealth": check]

    private static func check(_ request: Request) throws -> HTTPResponse {
        let api = request.api
        let fault = api.engine.faults.current(AdmissionFault.self, at: request.now)
        return .success([
            "leaderAddress": .string(fault?.leaderAddress ?? api.options.address), "leaderId": "1",
            "raftStats": try stats(request, state: fault?.raftState ?? "Leader"),
        ])
    }

    /// The statistics of a one-node cluster. All values are strings, as in Go's Raft library.
    private static func stats(_ request: Request, state: String) throws -> JSON {
        let api = request.api
        let index = JSON.string(String(try api.raftIndex(request.db)))
        return [
            "applied_index": index, "commit_index": index, "fsm_pending": "0", "last_contact": "0",
            "last_log_index": index, "last_log_term": "2", "last_snapshot_index": "0", "last_snapshot_term": "0",
            "latest_configuration": .string("[{Suffrage:Voter ID:1 Address:\(api.options.address)}]"),
            "latest_configuration_index": "1", "num_peers": "0", "protocol_version": "3",
            "protocol_version_max": "3", "protocol_version_min": "0", "snapshot_version_max": "1",
            "snapshot_version_min": "0", "state": .string(state), "term": "2",
        ]
    }
}
