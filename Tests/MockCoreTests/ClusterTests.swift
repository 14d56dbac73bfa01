import MockCore
import Testing
import WireJSON

/// Checks the cluster faults. Read in source: server-behaviour 2.6, 11.2.
@Suite struct ClusterTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private func become(_ fault: String, _ parameters: JSON = [:]) {
        #expect(test.control("PUT", "faults/\(fault)", parameters).status == 200)
    }

    private func write() -> HTTPResponse {
        test.call("POST", "/projects", ["name": "n", "description": "d", "createdBy": "t"])
    }

    /// The node's state, the leader's ID and address, and the term.
    private var health: String {
        let data = test.call("GET", "/healthcheck").data
        let fields = [data["raftStats"]?["state"], data["leaderId"], data["leaderAddress"], data["raftStats"]?["term"]]
        return fields.compactMap { $0?.stringValue }.joined(separator: "|")
    }

    private func saveAndLoad() {
        let state = test.control("GET", "state").json
        #expect(test.control("PUT", "state", state).status == 204)
        #expect(test.control("GET", "state").json == state)
    }

    @Test(
        arguments: [
            ("no-leader", "Candidate|||3", 3), ("follower", "Follower|2|leader:7070|2", 2),
            ("leader-change", "Leader|1|127.0.0.1:7070|3", 3), ("write-failure", "Leader|1|127.0.0.1:7070|2", 2),
        ], [0, 2] as [Int64])
    func theHealthCheckSeesWhatWritesSee(fault: (name: String, health: String, term: Int), after: Int64) {
        var parameters: JSONObject = ["after": .int(after), "times": 1]
        if fault.name == "follower" { parameters["leader"] = "http://leader:7070" }
        become(fault.name, .object(parameters))
        for _ in 0..<after {
            #expect(health == "Leader|1|127.0.0.1:7070|2")
            #expect(test.call("POST", "/credentials", ["createdBy": "t"]).status == 201)
        }
        saveAndLoad()
        #expect([health, health] == [fault.health, fault.health])
        #expect(write().status != 201)
        #expect(health == "Leader|1|127.0.0.1:7070|\(fault.term)")
        _ = test.control("DELETE", "faults")
        saveAndLoad()
        #expect(health == "Leader|1|127.0.0.1:7070|\(fault.term)")
    }

    @Test(arguments: [["pastElections": -1], ["pastElections": "1"], ["term": 3]] as [JSON])
    func aSeedWithAnInvalidRaftStateIsRefused(raft: JSON) {
        let response = test.control("PUT", "state", ["extends": "quickstart", "raft": raft])
        #expect(response.status >= 400 && response.text.contains("/raft"), "\(response.text)")
    }

    @Test func eachElectionThatBeganRaisesTheTermUntilAReset() {
        for after: JSON in [0, 0, 5] { become("no-leader", ["after": after]) }
        _ = test.control("DELETE", "faults/no-leader")
        become("no-leader", [:])
        _ = test.control("DELETE", "faults")
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2027-01-01T00:00:00Z"])
        #expect(health.hasSuffix("|5"))
        _ = test.control("POST", "reset")
        #expect(health.hasSuffix("|2"))
    }

    @Test(arguments: ["write-failure", "leader-not-ready"])
    func aFaultOfTheLeaderDoesNotHideAnElection(fault: String) {
        become(fault, ["where": ["method": "DELETE"]])
        become("no-leader")
        #expect(health == "Candidate|||3")
    }

    @Test func aFollowerNamesTheListedNodeThatItRedirectsTo() {
        test.call("POST", "/cluster/add-node?nodeId=7&nodeAddress=seven:7071&clientAddress=http://seven:7070")
        become("key-revoked")
        become("follower", ["leader": "http://seven:7070"])
        #expect(health == "Follower|7|seven:7070|2")
    }

    @Test(arguments: ["add-self", "add-node?nodeId=1&nodeAddress=a&clientAddress=b"])
    func node1LeavesTheListAndComesBack(request: String) {
        var nodes: [JSON?]? { test.call("GET", "/cluster/list-nodes").data.arrayValue?.map { $0["nodeId"] } }
        test.call("POST", "/cluster/remove-self")
        #expect(nodes == [1])
        test.call("POST", "/cluster/remove-node?nodeId=1")
        saveAndLoad()
        #expect(nodes == [])
        #expect(write().status == 201)
        for _ in 1...2 { test.call("POST", "/cluster/\(request)") }
        #expect(nodes == [1])
    }

    @Test func withoutALeaderWritesAreUnavailableAndReadsAreServed() {
        become("no-leader")
        #expect(write().status == 503)
        #expect(write().data == "service is unavailable - failed to parse leader node id in etcd")
        #expect(test.call("GET", "/projects").status == 200)
        #expect(test.call("GET", "/healthcheck").data["raftStats"]?["state"] == "Candidate")
    }

    @Test func aNewLeaderRefusesWritesForAWhile() {
        become("leader-not-ready")
        #expect(write().data == "service is unavailable - node is the leader but cannot accept requests yet")
    }

    @Test func aStartingNodeReturns503EvenForTheHealthCheck() {
        become("starting")
        for path in ["/healthcheck", "/projects"] {
            #expect(test.call("GET", path).status == 503)
            #expect(test.call("GET", path).data == "peer cannot accept requests")
        }
    }

    @Test func aFollowerRedirectsWritesToTheLeaderAndServesReads() {
        become("follower", ["leader": "http://leader:7070"])
        let response = write()
        #expect(response.status == 302)
        #expect(response.json == ["data": nil, "success": false])
        #expect(response.headers.contains { $0 == ("Location", "http://leader:7070/api/v1/projects") })
        let peer = test.call("POST", "/projects", [:], as: TestWorld.theOperator + [("X-Account-ID", "123")])
        #expect(peer.status == 301)
        #expect(peer.text.isEmpty)
        #expect(test.call("POST", "/cluster/add-node?nodeId=2").data == "node is not leader; cannot add node")
        #expect(test.call("GET", "/projects").data["total"] == 1)
    }

    @Test func authenticationComesBeforeTheLeaderCheck() {
        become("no-leader")
        #expect(test.call("POST", "/projects", [:], as: []).status == 401)
    }

    @Test func aFailedWriteChangesNothing() {
        become("write-failure")
        #expect(write().status == 500)
        #expect(test.control("DELETE", "faults").status == 204)
        #expect(test.call("GET", "/projects").data["total"] == 1)
        #expect(write().status == 201)
    }

    /// Read in source: server-behaviour 14, row 37.
    @Test func aChangeOfLeaderIsOverAfterFifteenSeconds() throws {
        become("leader-change")
        #expect(write().data == "server not raft leader")
        #expect(write().data == "service is unavailable - node is the leader but cannot accept requests yet")
        #expect(test.call("GET", "/projects").status == 200)
        try test.advance(by: "PT14S")
        #expect(write().status == 503)
        try test.advance(by: "PT1S")
        #expect(write().status == 201)
        #expect(test.control("GET", "faults").json["faults"]?[0]?["left"] == 0)
    }
}
