import OpenAPIContract
import Scheduler0API
import Scheduler0Client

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
        for operation in test.document.operations where operation.pathTemplate.hasPrefix("/cluster/dump/") {
            try await test.check("\(operation.id) returns 200", operation.id) {
                try test.expect(
                    try await test.raw("GET", operation.pathTemplate, as: .client(admin)), status: 200)
            }
        }
        guard test.callers.mayHarm, let first = nodes.first?.nodeID else {
            return test.skip("nodes come and go", because: SkipReason.harmful)
        }
        try await nodesComeAndGo(first, admin, test)
        try await leadership(first, admin, test)
        try await refusals(admin, test)
    }

    private static func nodesComeAndGo(_ first: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        try await test.check("a node joins", "addNode") {
            let status = try await admin.addNode(
                77, nodeAddress: TestContext.deadAddress, clientAddress: TestContext.deadURL
            )
            .status
            test.expectWording(status, "node added")
        }
        try await test.check("a node is promoted", "promoteNode") {
            test.expectWording(try await admin.promoteNode(first).status, "node promoted to voter")
        }
        try await test.check("a node is demoted", "demoteNode") {
            test.expectWording(try await admin.demoteNode(first).status, "node demoted to non-voter")
        }
        try await test.check("a node leaves", "removeNode") {
            test.expectWording(try await admin.removeNode(first).status, "node removed")
        }
    }

    private static func leadership(_ first: Int64, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        try await test.check("leadership is transferred", "transferLeadership") {
            test.expectWording(try await admin.transferLeadership().status, "leadership transferred")
        }
        try await test.check("a rebuild is forced from the seed node", "forceRebuild") {
            test.expectWording(try await admin.forceRebuild(seedNodeID: first).status, "rebuild initiated")
        }
        try await test.check("a node removes itself", "removeSelf") {
            test.expectWording(try await admin.removeSelf().status, "removed")
        }
        try await test.check("a node adds itself", "addSelf") {
            test.expectWording(try await admin.addSelf().status, "added")
        }
        try await test.check("raft is reset", "resetRaft") {
            test.expectWording(try await admin.resetRaft().status, "raft reset")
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
                try test.expect(
                    try await test.raw("POST", "/cluster/add-node\(query)", as: .client(admin)), status: 400, "Address"
                )
            }
        }
        for query in ["", "?seedNodeId=abc", "?seedNodeId=999999"] {
            try await test.check("/cluster/force-rebuild\(query) is refused", "forceRebuild") {
                try test.expect(
                    try await test.raw("POST", "/cluster/force-rebuild\(query)", as: .client(admin)), status: 400)
            }
        }
    }
}
