import CivilTime
import WireJSON

/// Says who leads the cluster and in which term. It reads the same faults that reject writes.
/// Inferred: server-behaviour 11.1.
struct Raft {
    enum Role: Equatable {
        case leader
        case candidate
        /// `leader` is the leader's base URL, or nil if this world also plays the leader.
        case follower(leader: String?)
        case shutdown
    }

    static let ownID: Int64 = 1
    /// The term of a cluster that has elected its first leader.
    private static let firstTerm: Int64 = 2

    let engine: Engine
    let db: Database

    /// This node's role. It is the leader unless a fault in effect gives it another role, and the first such fault
    /// wins. Showing the role counts as an effect of that fault.
    var role: Role {
        for fault in engine.faults.active where fault.isInEffect(at: engine.clock.now) {
            guard let role = (fault.effect as? AdmissionFault)?.role else { continue }
            // The fault `starting` also counts health checks, so the current check may be the last request that `after`
            // skips. The role therefore changes only once the fault has applied.
            if role == .shutdown, fault.rule.after > 0, fault.applied == 0 { continue }
            engine.setUps.use(.fault(fault.name))
            return role
        }
        return .leader
    }

    // MARK: Elections

    /// Notes that a client sees the term, which is an effect of every election, also of one that is over.
    func showTerm() {
        for entry in engine.setUps.unused where entry.skipped >= entry.rule?.after ?? 0 {
            if ["no-leader", "leader-change"].contains(entry.setting["fault"]?.stringValue) {
                engine.setUps.use(entry.subject)
            }
        }
    }

    func term() throws -> Int64 { try Self.firstTerm + pastElections() + Self.elections(in: engine.faults.active) }

    /// Returns the number of elections caused by faults that have since been switched off.
    func pastElections() throws -> Int64 { try engine.number("past_elections", db) }

    func setPastElections(_ count: Int64) throws { try engine.keep("past_elections", min(count, 1_000_000_000), db) }

    /// Stores the elections that these faults caused, so that the term does not decrease when they are switched off.
    func keepElections(of faults: [ActiveFault]) throws {
        let count = Self.elections(in: faults)
        if count > 0 { try setPastElections(pastElections() + count) }
    }

    private static func elections(in faults: [ActiveFault]) -> Int64 {
        Int64(faults.count { $0.hasBegun && ($0.effect as? AdmissionFault)?.isElection == true })
    }

    // MARK: Members

    func isOwnNodeRemoved() throws -> Bool { try engine.number("own_node_removed", db) == 1 }

    func setOwnNodeRemoved(_ isRemoved: Bool) throws { try engine.keep("own_node_removed", isRemoved, db) }

    /// The ID of the added node that has this client address, or else 2.
    func otherNodeID(at url: String) throws -> Int64 {
        try db.first(
            "SELECT id FROM nodes WHERE id <> ? AND RTRIM(client_address, '/') = ? ORDER BY id", [Self.ownID, url]
        ) { $0[0] as Int64 } ?? 2
    }

    // MARK: The field `raft` of a state document

    func state() throws -> JSONObject {
        var state = JSONObject()
        if try pastElections() > 0 { state["pastElections"] = .int(try pastElections()) }
        if try isOwnNodeRemoved() { state["ownNodeRemoved"] = true }
        return state
    }

    func load(_ state: ControlValues) throws {
        try setPastElections(state.number("pastElections") ?? 0)
        try setOwnNodeRemoved(state.flag("ownNodeRemoved"))
    }
}

extension Request {
    var raft: Raft { Raft(engine: api.engine, db: db) }
}
