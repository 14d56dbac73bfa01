import MockCore
import Testing
import WireJSON

/// Checks the cluster faults. Read in source: server-behaviour 2.6, 11.2, 14 rows 1 to 3.
@Suite struct ClusterTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private func become(_ fault: String, _ parameters: JSON = [:]) {
        #expect(test.control("PUT", "faults/\(fault)", parameters).status == 200)
    }

    private func write() -> HTTPResponse {
        test.call("POST", "/projects", ["name": "n", "description": "d", "createdBy": "t"])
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
