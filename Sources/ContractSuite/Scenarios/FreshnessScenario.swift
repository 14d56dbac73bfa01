import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that a read shows the latest write. It runs first, because a cache would invalidate the other scenarios.
enum FreshnessScenario {
    static let scenario = Scenario("freshness", "reads show the latest write, not a cached response") {
        test async throws(Stop) in
        let made = try await test.check("a project can be created", "createProject") { try await test.project("first") }
        guard let made else { return }
        try await test.check("a change is read at once", "getProject") {
            for _ in 1...2 {
                let text = test.unique()
                _ = try await test.client.updateProject(
                    made.id, ProjectUpdate(description: text, modifiedBy: "contract suite"))
                try await read("/projects/\(made.id)", "the description just written", test) {
                    $0["description"]?.stringValue == text
                }
            }
        }
        try await test.check("a new row is listed at once", "listProjects") {
            for _ in 1...2 {
                let made = try await test.project("first")
                try await read("/projects?limit=1&orderBy=id&orderByDirection=DESC", "the project just made", test) {
                    $0["projects"]?[0]?["id"]?.intValue == made.id
                }
            }
        }
    }

    /// Expects a fresh response. Most caches announce a hit in a header. One that does not is detected by repeating the
    /// request with a unique query parameter.
    private static func read(
        _ path: String, _ expected: String, _ test: TestContext, _ isFresh: (JSON) -> Bool
    ) async throws {
        let answer = try test.expect(try await test.raw("GET", path), status: 200)
        if isFresh(answer.data) { return }
        if let fault = test.recorder.last.flatMap({ GatewayFault($0.exchange) }), case .cached = fault {
            test.recorder.suspect(fault)
            throw Mismatch(expected: expected, found: "what a cache remembers")
        }
        let detour = path + (path.contains("?") ? "&" : "?") + "fresh=\(test.unique())"
        if isFresh(try await test.raw("GET", detour).data) {
            test.recorder.suspect(.cached(sign: "a URL asked for the first time is answered with what is new"))
            // The original request is repeated so that the report's evidence is a cached response.
            _ = try await test.raw("GET", path)
        }
        throw Mismatch(expected: expected, found: ValueText.of(answer.data))
    }
}
