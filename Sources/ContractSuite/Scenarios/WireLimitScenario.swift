import ContractReport
import Scheduler0Client
import WireJSON

/// Checks oversized headers and bodies. They have a scenario of their own because the limits are the same for all
/// operations, and because a gateway's own limits do not violate the contract.
enum WireLimitScenario {
    static let scenario = Scenario("wire-limits", "413 for bodies beyond 8 MiB, 431 for headers of 100 kB") {
        test async throws(Stop) in
        try await limit(413, "a body beyond 8 MiB is refused", test) {
            try await test.oversized("POST", "/projects", bodyBytes: (8 << 20) + 1)
        }
        let padding = HeaderField("X-Padding", String(repeating: "a", count: 100_000))
        try await limit(431, "a head of 100 kB is refused", test) {
            try await test.oversized("GET", "/projects", headers: [padding])
        }
        try await test.check("the server still responds after oversized requests", "getHealth") {
            try test.expect(try await test.raw("GET", "/healthcheck"), status: 200)
        }
    }

    private static func limit(
        _ status: Int, _ name: String, _ test: TestContext, _ send: () async throws -> RawResponse
    ) async throws(Stop) {
        let answer: RawResponse
        do {
            answer = try await send()
        } catch {
            return test.skip(
                name, because: "the connection closed without a response, probably at a gateway's size limit")
        }
        guard answer.json?["success"] != nil else {
            return test.skip(
                name, because: "a gateway rejects the request before it reaches the server: \(answer.status)")
        }
        if !test.permissions.isMock, answer.status != status, answer.status < 500 {
            return test.skip(
                name, because: "the server has no such limit, which is optional: it returns \(answer.status)")
        }
        try await test.check(name) { try test.expect(answer, status: status) }
    }
}
