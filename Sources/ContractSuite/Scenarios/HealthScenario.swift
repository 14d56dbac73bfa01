import Scheduler0API
import Scheduler0Client

/// Checks the health endpoint, which needs no credentials.
enum HealthScenario {
    static let scenario = Scenario("health", "the health check, without credentials too") { test async throws(Stop) in
        try await test.check("the health check names the leader", "getHealth") {
            let health = try await test.client.getHealth()
            try test.expect(!health.leaderID.isEmpty, "a leaderId")
            try test.expect(health.raftStats.count >= 18, "18 counters of raft", found: health.raftStats.keys.sorted())
            try test.expectEqual(health.raftStats["state"], "Leader", "the state of the node that answers")
        }
        try await test.check("no credential is needed", "getHealth") {
            try test.expect(try await test.raw("GET", "/healthcheck", as: .nobody), status: 200)
        }
        try await test.check("the health check ignores a wrong credential", "getHealth") {
            let headers = [HeaderField("X-API-Key", "wrong"), HeaderField("X-Secret-Key", "wrong")]
            try test.expect(try await test.raw("GET", "/healthcheck", as: .headers(headers)), status: 200)
        }
        try await test.check("HEAD works where GET does", "getHealth") {
            let answer = try await test.raw("HEAD", "/healthcheck", as: .nobody)
            try test.expect(answer, status: 200)
            try test.expect(answer.body.isEmpty, "no body")
        }
    }
}
