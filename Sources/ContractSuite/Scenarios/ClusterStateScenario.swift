import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks the responses of a node that is starting, is a follower or cannot write. Only the mock can be put into these
/// states. For a real cluster, the report lists the responses as not seen. Read in source: server-behaviour 2.6 and
/// 11.2.
enum ClusterStateScenario {
    static let scenario = Scenario("cluster-states", "301, 302, 500 and 503 for the state of the cluster") {
        test async throws(Stop) in
        guard test.permissions.isMock, let admin = test.callers.scoped[.admin]?.client, await become(nil, test) else {
            return test.skip("the state of the cluster", because: "the cluster's state cannot be set here")
        }
        // A clean-up step removes the fault even after an interrupt, because nothing else works while it is on.
        test.cleanup.add("a fault switched on at /__admin/faults") {
            try test.expect(await become(nil, test), "a cluster that is ready again")
        }
        for state in all { try await go(through: state, admin, test) }
    }

    private struct State {
        /// The name of the mock's fault that produces this state.
        let state: String
        let status: Int
        /// Whether to send the requests as a peer node, which gets a 301 where a client gets a 302.
        var isPeer = false
    }

    private static let all = [
        State(state: "starting", status: 503), State(state: "follower", status: 302),
        State(state: "follower", status: 301, isPeer: true), State(state: "write-failure", status: 500),
    ]

    private static func go(through state: State, _ admin: Scheduler0, _ test: TestContext) async throws(Stop) {
        guard await become(state.state, test) else {
            return test.skip("\(state.status) when \(state.state)", because: "the cluster's state cannot be set here")
        }
        let peer = state.isPeer ? [HeaderField("X-Peer", "peer")] : []
        let caller = RawCaller.headers(RawCaller.client(admin).headers + peer)
        for operation in test.operations.documented where operation.isGiven(state.status) {
            // Reads still succeed while writes fail.
            if state.status == 500, operation.method == "GET" { continue }
            try await test.check("\(operation.id) answers \(state.status) when \(state.state)", operation.id) {
                let answer = try await test.raw(
                    operation.method, operation.path(), operation.invalidBody, as: caller)
                try test.expect(answer, status: state.status)
            }
        }
    }

    /// Clears the mock's faults and turns on `state`, if there is one. It returns false if the server cannot do that.
    private static func become(_ state: String?, _ test: TestContext) async -> Bool {
        let faults = "\(test.recorder.controlURL)/faults"
        for (method, url) in [("DELETE", faults)] + (state.map { [("PUT", "\(faults)/\($0)")] } ?? []) {
            let request = TransportRequest(method: method, url: url, headers: [], body: [])
            let response = try? await test.recorder.unrecorded(request, timeout: test.options.timeout)
            guard let response, response.status < 300 else { return false }
        }
        return true
    }
}

extension SuiteOperation {
    /// Whether the OpenAPI document says that the cluster's state causes `status` for this operation.
    fileprivate func isGiven(_ status: Int) -> Bool {
        contract.responses.contains { $0.status == .exact(status) && provocation(of: $0) == "cluster" }
    }
}
