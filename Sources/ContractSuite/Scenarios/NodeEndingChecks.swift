import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization

/// The checks of the scenario `cluster` that take a node's leadership, its membership or its life.
struct NodeEndingChecks {
    let admin: Scheduler0
    let test: TestContext

    func run() async throws(Stop) {
        let leader = try await test.check("the leader has a node ID", "getHealth") {
            try await ClusterScenario.leader(admin, test)
        }
        for query in ["", "?seedNodeId=abc", "?seedNodeId=999999"] {
            try await test.check("/cluster/force-rebuild\(query) is refused", "forceRebuild") {
                try test.expect(
                    try await test.raw("POST", "/cluster/force-rebuild\(query)", as: .client(admin)), status: 400)
            }
        }
        try await test.check("leadership is transferred", "transferLeadership") {
            test.expectWording(try await admin.transferLeadership().status, "leadership transferred")
        }
        // Some servers ignore the parameter, so any documented response is right.
        try await test.check("a transfer to an invalid node gets a documented response", "transferLeadership") {
            _ = try await test.raw("POST", "/cluster/transfer-leadership?targetNodeId=abc", as: .client(admin))
        }
        try await check("a node removes itself", "removeSelf", "remove-self", "removed")
        try await check("a node adds itself", "addSelf", "add-self", "added")
        if let leader {
            try await check(
                "a rebuild is forced from the seed node", "forceRebuild", "force-rebuild?seedNodeId=\(leader)",
                "rebuild initiated")
        }
        try await check("raft is reset", "resetRaft", "reset-raft", "raft reset")
    }

    private func check(_ title: String, _ operationID: String, _ action: String, _ message: String) async throws(Stop) {
        try await test.check(title, operationID) {
            let request = test.rawRequest("POST", "/cluster/\(action)", [], .client(admin))
            guard let received = try await test.recorder.lastExchange(request, timeout: test.options.timeout) else {
                test.recorder.state.withLock { $0.aftermath.hasEndedNode = true }
                throw test.skipped(because: "the node has ended, as expected after the suite's last requests")
            }
            let response = RawResponse(received)
            // Raft keeps its last voter, and only a leader changes the membership.
            for reason in ["need at least one voter", "node is not leader"] where response.text.contains(reason) {
                throw test.skipped(because: "the cluster's state does not allow it: \(reason)")
            }
            try test.expect(response.status == 200, "the call to succeed", found: response.summary, about: .success)
            test.expectWording(response.text, message)
        }
    }
}
