import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// What a cluster answers for its own state: starting, without a leader, following, failing. Only a mock can be put into
/// these states; of a real cluster the responses are listed as not seen. Read in source: server-behaviour 2.6 and 11.2.
enum ClusterStateScenario {
    static let scenario = Scenario("cluster-states", "301, 302, 500 and 503 for the state of the cluster") {
        test async throws(Stop) in
        guard test.callers.mayHarm, let admin = test.callers.scoped[.admin]?.client, await become(nil, test) else {
            return test.skip("the state of the cluster", because: "the cluster's state cannot be set here")
        }
        // Cleaning up goes on when the run is interrupted; nothing else works on a cluster that fails.
        test.cleanup.add("a fault switched on at /__admin/faults") {
            try test.expect(await become(nil, test), "a cluster that is ready again")
        }
        for state in all { try await go(through: state, admin, test) }
    }

    private struct State {
        /// Its name among the mock's faults.
        let state: String
        let status: Int
        /// Peers are redirected otherwise than clients.
        var isPeer = false
    }

    private static let all = [
        State(state: "starting", status: 503), State(state: "follower", status: 302),
        State(state: "follower", status: 301, isPeer: true), State(state: "write-failure", status: 500),
    ]

    private static func go(through state: State, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        guard await become(state.state, test) else { return }
        let peer = state.isPeer ? [HeaderField("X-Peer", "peer")] : []
        let caller = RawCaller.headers(RawCaller.client(admin).headers + peer)
        for operation in test.document.operations where operation.isGiven(state.status) {
            // Reading goes on when writing fails.
            if state.status == 500, operation.method == "GET" { continue }
            try await test.check("\(operation.id) answers \(state.status) when \(state.state)", operation.id) {
                let answer = try await test.raw(
                    operation.method, operation.path(), operation.takesBody ? [:] : nil, as: caller)
                try test.expect(answer, status: state.status)
            }
        }
    }

    /// Puts the cluster into a state, or right again; false when the server has no such control.
    private static func become(_ state: String?, _ test: TestContext) async -> Bool {
        let faults = "\(test.client.baseURL)/__admin/faults"
        for (method, url) in [("DELETE", faults)] + (state.map { [("PUT", "\(faults)/\($0)")] } ?? []) {
            let request = TransportRequest(method: method, url: url, headers: [], body: [])
            let response = try? await test.recorder.unrecorded(request, timeout: test.options.timeout)
            guard let response, response.status < 300 else { return false }
        }
        return true
    }
}

extension Operation {
    /// Whether the document gives `status` to the state of the cluster.
    fileprivate func isGiven(_ status: Int) -> Bool {
        responses.contains {
            $0.status == .exact(status) && $0.extensions["x-provoked-by"]?.stringValue == "cluster"
        }
    }
}
