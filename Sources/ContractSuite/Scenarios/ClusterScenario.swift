import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Nodes and leadership. Read in source: server-behaviour 11.2.
enum ClusterScenario {
    static let scenario = Scenario("cluster", "nodes, leadership, dumps") { test async throws(Stop) in
        guard let admin = test.callers.admin else { return test.skip("nodes are listed", because: SkipReason.noAdmin) }
        guard
            let nodes = try await test.check(
                "the nodes are listed", "listNodes",
                {
                    let nodes = try await admin.listNodes()
                    try test.expect(!nodes.isEmpty, "a node")
                    try test.expectEqual(Set(nodes.map(\.nodeID)).count, nodes.count, "different ids:")
                    return nodes
                })
        else { return }
        for operation in test.operations.documented where operation.pathTemplate.hasPrefix("/cluster/dump/") {
            guard operation.method == "GET", !operation.hasPathParameter else { continue }
            try await test.check("\(operation.id) returns 200", operation.id) {
                try test.expect(
                    try await test.raw("GET", operation.path(), as: .client(admin)), status: 200)
            }
        }
        if let reason = test.permissions.objection(to: .cluster) {
            return test.skip("nodes come and go", because: reason)
        }
        let members = nodes.map(\.nodeID)
        let id = (77...).first { !members.contains($0) } ?? RowID.unknown
        test.cleanup.add("a node at \(TestContext.deadAddress)") {
            for node in try await admin.listNodes() where node.nodeAddress == TestContext.deadAddress {
                _ = try await admin.removeNode(node.nodeID)
            }
        }
        try await comeAndGo(id, admin, test)
        try await refusals(admin, test)
    } finale: { test async throws(Stop) in
        guard let admin = test.callers.admin, test.permissions.allow(.cluster) else { return }
        try await NodeEndingChecks(admin: admin, test: test).run()
    }

    static func leader(_ admin: Scheduler0, _ test: TestContext) async throws -> Int64 {
        try test.require(Int64(await admin.getHealth().leaderID), "a leaderId")
    }

    private static func comeAndGo(_ id: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        // The leader is a voter already. Promoting the new node, which does not exist, would lose the quorum.
        try await test.check("a node is promoted", "promoteNode") {
            test.expectWording(try await admin.promoteNode(leader(admin, test)).status, "node promoted to voter")
        }
        try await test.check("a node joins", "addNode") {
            let result = try await admin.addNode(
                id, nodeAddress: TestContext.deadAddress, clientAddress: TestContext.deadURL)
            test.expectWording(result.status, "node added")
            let listed = try await admin.listNodes().first { $0.nodeID == id }
            try test.expectEqual(listed?.nodeAddress, TestContext.deadAddress, "the listed nodeAddress")
        }
        try await test.check("a node is demoted", "demoteNode") {
            test.expectWording(try await admin.demoteNode(id).status, "node demoted to non-voter")
        }
        try await test.check("a node leaves", "removeNode") {
            test.expectWording(try await admin.removeNode(id).status, "node removed")
            try test.expect(await !admin.listNodes().contains { $0.nodeID == id }, "a list without the node")
        }
    }

    private static func refusals(_ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        for (operation, path) in [
            ("addNode", "/cluster/add-node"), ("removeNode", "/cluster/remove-node"),
            ("promoteNode", "/cluster/promote-node"), ("demoteNode", "/cluster/demote-node"),
        ] {
            // `addNode` checks for the addresses before it parses the ID, so they must be present.
            let others =
                operation == "addNode"
                ? "&nodeAddress=\(TestContext.deadAddress)&clientAddress=\(TestContext.deadURL)" : ""
            for query in ["?nodeId=", "?nodeId=abc"] {
                try await test.check("\(path)\(query) is refused", operation) {
                    try test.expect(
                        try await test.raw("POST", path + query + others, as: .client(admin)), status: 400, "nodeId")
                }
            }
            guard operation != "addNode" else { continue }
            try await test.check("\(operation) knows no node 999999", operation) {
                try test.expect(
                    try await test.raw("POST", "\(path)?nodeId=999999", as: .client(admin)), status: 404, "999999")
            }
        }
        for query in ["?nodeId=78", "?nodeId=78&nodeAddress=a"] {
            try await test.check("/cluster/add-node\(query) is refused for its missing address", "addNode") {
                // If the server accepts the request, the clean-up finds the node by this address.
                let query = query.replacing("=a", with: "=\(TestContext.deadAddress)")
                try test.expect(
                    try await test.raw("POST", "/cluster/add-node\(query)", as: .client(admin)), status: 400, "Address"
                )
            }
        }

    }
}
