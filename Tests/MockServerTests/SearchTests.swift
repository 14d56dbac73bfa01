import MockServer
import Testing
import WireJSON

@Suite("Search in the logs", .serialized)
struct SearchTests {
    private func found(_ server: RunningServer, _ log: String, _ search: String) async throws -> [Int64] {
        let encoded = search.utf8.map { "%" + ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
        let response = try await server.send("GET", "/__admin/\(log)?search=\(encoded)", headers: "")
        return try #require(response.json?[log]?.arrayValue, "\(response.body)").compactMap { $0["id"]?.intValue }
    }

    private func createJob(_ server: RunningServer, data: String) async throws -> String {
        let job = #"[{"projectId":123,"executorId":456,"timezone":"UTC","spec":"0 0 9 * * *","data":"\#(data)"}]"#
        return try #require(try await server.send("POST", "/api/v1/jobs", body: job).json?["data"]?.stringValue)
    }

    @Test func requestsAreFoundByPathStatusJobAndText() async throws {
        try await withServer { server in
            let task = try await createJob(server, data: #"{\"to\":\"\\u00dcbel \\ud83d\\ude00\",\"id\":2,\"a\":1}"#)
            _ = try await createJob(server, data: "Tea for Ada")
            for target in ["async-tasks/\(task)", "jobs/1", "jobs/11", "executions?jobId=2", "projects/1"] {
                _ = try await server.send("GET", "/api/v1/\(target)")
            }
            let expected: [String: [Int64]] = [
                "path:/JOBS/1": [4, 5], "status:404": [5, 7], "status:4xx path:projects": [7], "method:post": [1, 2],
                "job:1": [1, 3, 4], "job:#2": [2, 6], "job:3": [], "ada TEA": [2], "ada coffee": [],
                "übel 😀": [1, 3, 4], #""a":1 createJobs"#: [1], "%": [], " ": [1, 2, 3, 4, 5, 6, 7],
            ]
            for (search, ids) in expected { #expect(try await found(server, "requests", search) == ids, "\(search)") }
            let refused = try await server.send("GET", "/__admin/requests?search=status:bad")
            #expect(refused.status == 400)
            #expect(refused.json?["hint"] == "write status:404 or status:4xx")
        }
    }

    @Test func deliveriesAreFoundLikewise() async throws {
        try await withServer { server in
            let answers = #"{"answers":[{"status":503},{"status":200}]}"#
            _ = try await server.send("PUT", "/__admin/sinks/quickstart", body: answers)
            for (id, data) in [(1, "tea"), (2, "coffee")] {
                _ = try await createJob(server, data: data)
                _ = try await server.send("POST", "/__admin/jobs/\(id)/run")
            }
            let expected: [String: [Int64]] = [
                "Coffee": [2], "status:5xx": [1], "job:1": [1], "path:/__sink/quick": [1, 2], "job:1 coffee": [],
            ]
            for (search, ids) in expected { #expect(try await found(server, "deliveries", search) == ids, "\(search)") }
        }
    }

    @Test func whatTheLogsMaskIsNotFound() async throws {
        try await withServer { server in
            _ = try await createJob(server, data: #"{\"password\":\"hunter2\",\"user\":\"ada\"}"#)
            _ = try await server.send("POST", "/__admin/jobs/1/run")
            _ = try await server.send("GET", "/api/v1/projects?token=hunter3")
            for log in ["requests", "deliveries"] {
                #expect(try await found(server, log, "ada password") == [1])
                for secret in ["hunter", "path:hunter", #""password":"h"#, "token=h", "api-secret"] {
                    #expect(try await found(server, log, secret) == [], "\(log): \(secret)")
                }
            }
        }
    }
}
