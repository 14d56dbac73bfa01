import CivilTime
import WireJSON

/// A stub of `/cluster`. Node 1 is the leader and the only live node; adding or removing one changes only the list.
/// Read in source: server-behaviour 11.2.
enum Cluster {
    static let handlers: [String: Handler] = [
        "listNodes": nodes, "addNode": addNode, "removeNode": removeNode,
        "promoteNode": { try known($0, says: "node promoted to voter") },
        "demoteNode": { try known($0, says: "node demoted to non-voter") },
        "transferLeadership": transferLeadership, "forceRebuild": forceRebuild,
        "addSelf": addSelf, "removeSelf": { _ in status("removed") },
        "resetRaft": { _ in status("raft reset") }, "dumpScheduleQueue": scheduleQueue,
        "dumpJobExecutionsCache": { _ in HTTPResponse.success([:]) }, "dumpJobQueues": jobQueues,
        "dumpJobQueueVersions": jobQueueVersions,
    ]

    private static func status(_ text: String) -> HTTPResponse { .success(["status": .string(text)]) }

    private static func nodes(_ request: Request) throws -> HTTPResponse {
        let own: JSON = [
            "clientAddress": .string(request.api.options.baseURL), "nodeAddress": .string(request.api.options.address),
            "nodeId": 1,
        ]
        let others = try request.db.all("SELECT client_address, node_address, id FROM nodes ORDER BY id") {
            row -> JSON in
            ["clientAddress": .string(row[0]), "nodeAddress": .string(row[1]), "nodeId": .int(row[2])]
        }
        return .success(.array(try request.raft.isOwnNodeRemoved() ? others : [own] + others))
    }

    private static func addNode(_ request: Request) throws -> HTTPResponse {
        for name in ["nodeId", "nodeAddress", "clientAddress"] where request.call.query(name) == nil {
            throw Problem.nodeParameterRequired(name)
        }
        let id = try nodeID(request)
        if try !isKnown(id, request) {
            try request.db.run(
                "INSERT INTO nodes (id, node_address, client_address) VALUES (?, ?, ?)",
                [id, request.call.query("nodeAddress"), request.call.query("clientAddress")])
        }
        return status("node added")
    }

    private static func removeNode(_ request: Request) throws -> HTTPResponse {
        let id = try nodeID(request)
        let realBehaviour = "the real server returns 200 although there is no such node"
        guard
            try isKnown(id, request)
                || request.api.meets(.unknownNodesRemoved, realBehaviour)
        else {
            throw Problem.nodeToRemoveUnknown(id)
        }
        try request.db.run("DELETE FROM nodes WHERE id = ?", [id])
        if id == Raft.ownID { try request.raft.setOwnNodeRemoved(true) }
        return status("node removed")
    }

    private static func addSelf(_ request: Request) throws -> HTTPResponse {
        if try !isKnown(Raft.ownID, request) { try request.raft.setOwnNodeRemoved(false) }
        return status("added")
    }

    private static func isKnown(_ id: Int64, _ request: Request) throws -> Bool {
        if id == Raft.ownID, try !request.raft.isOwnNodeRemoved() { return true }
        return try request.db.count("SELECT COUNT(*) FROM nodes WHERE id = ?", [id]) > 0
    }

    private static func known(_ request: Request, says text: String) throws -> HTTPResponse {
        let id = try nodeID(request)
        guard try isKnown(id, request) else { throw Problem.nodeUnknown(String(id)) }
        return status(text)
    }

    private static func nodeID(_ request: Request, _ name: String = "nodeId") throws -> Int64 {
        guard let text = request.call.query(name) else { throw Problem.nodeParameterRequired(name) }
        guard let id = Int64(goUnsigned: text) else { throw Problem.nodeIDInvalid(name, text) }
        return id
    }

    /// Observed: observed 14 (U10).
    private static func transferLeadership(_ request: Request) throws -> HTTPResponse {
        if request.call.query("targetNodeId") != nil {
            let id = try nodeID(request, "targetNodeId")
            guard try isKnown(id, request) else { throw Problem.transferTargetUnknown(id) }
        }
        return status("leadership transferred")
    }

    private static func forceRebuild(_ request: Request) throws -> HTTPResponse {
        let seed = try nodeID(request, "seedNodeId")
        guard seed == 1 else { throw Problem.notSeedNode(own: "1", seed: String(seed)) }
        return status("rebuild initiated")
    }

    // MARK: Dumps (server-behaviour 11.3)

    /// Lists the planned runs in the order in which they will happen.
    private static func scheduleQueue(_ request: Request) throws -> HTTPResponse {
        let queue = try Schedules(engine: request.api.engine, db: request.db, source: JobRuns.number).queue(limit: 1000)
        return .success(.array(queue.map { ["jobId": .int($0.job), "executionTime": .string($0.dueAt.rfc3339())] }))
    }

    /// The mock has a single node, so one queue holds all jobs.
    private static func jobQueues(_ request: Request) throws -> HTTPResponse {
        let bounds = try request.db.first("SELECT MIN(id), MAX(id) FROM jobs WHERE date_deleted IS NULL") {
            ($0[0] as Int64?, $0[1] as Int64?)
        }
        return .success([
            [
                "id": 1, "nodeId": 1, "lowerBoundJobId": .int((bounds?.0 ?? nil) ?? 0),
                "upperBoundJobId": .int((bounds?.1 ?? nil) ?? 0), "version": 1, "dateCreated": created(request),
            ]
        ])
    }

    private static func jobQueueVersions(_ request: Request) -> HTTPResponse {
        .success([["id": 1, "version": 1, "numberOfActiveNodes": 1, "dateCreated": created(request)]])
    }

    private static func created(_ request: Request) -> JSON { .string(request.api.engine.createdAt.rfc3339()) }
}
