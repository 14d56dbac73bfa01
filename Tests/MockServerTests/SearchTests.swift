import ContractReport
import MockCore
import SocketTesting
import Synchronization
import TestTraits
import Testing
import WireJSON

@testable import MockServer

@Suite("Search in the logs", .alone)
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

    @Test(.without("first-run-at-once")) func deliveriesAreFoundByPathStatusJobAndText() async throws {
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

    @Test func percentEncodedTextIsFoundInBothSpellings() async throws {
        try await withServer { server in
            _ = try await server.send("GET", "/api/v1/projects?owner=ada%40shop.invalid")
            _ = try await createJob(server, data: "to=ada%40shop.invalid&name=M%C3%9Cller")
            let expected: [String: [Int64]] = [
                "ada@shop.invalid": [1, 2], "ada%40shop": [1, 2], "path:ada@": [1], "müller": [2],
            ]
            for (search, ids) in expected { #expect(try await found(server, "requests", search) == ids, "\(search)") }
        }
    }

    @Test func anAccentIsFoundWhetherOrNotItIsComposed() async throws {
        try await withServer { server in
            for data in ["M\u{DC}ller", "MU\u{308}ller", "Mu%CC%88ller", "Muller"] {
                _ = try await createJob(server, data: data)
            }
            for search in ["m\u{FC}ller", "mu\u{308}ller"] {
                #expect(try await found(server, "requests", search) == [1, 2, 3])
            }
        }
    }

    @Test func aSearchWaitsForARowThatMatches() async throws {
        try await withServer { server in
            async let waiting = server.send("GET", "/__admin/requests?search=coffee&atLeast=2&within=PT30S")
            for data in ["tea", "coffee", "tea", "coffee"] { _ = try await createJob(server, data: data) }
            #expect(try await waiting.json?["total"] == 2)
            let late = try await server.send("GET", "/__admin/requests?search=coffee&atLeast=3&within=PT0.05S")
            #expect(late.status == 408)
        }
    }

    /// A row that counts how often it is masked.
    private struct Row: SearchableRow {
        var id: Int64 = 0
        let bytes = 1 << 20
        let didMask: @Sendable () -> Void

        func names(job id: String) -> Bool { false }

        func makeSearchEntry() -> SearchEntry {
            didMask()
            let mask = ExchangeMask(url: "/tea", headers: [], bodies: [])
            return SearchEntry(method: "GET", url: "/tea", status: "200", labels: [], bodies: [], mask: mask)
        }
    }

    @Test func aCancelledSearchStopsAndNoRowIsMaskedTwice() async throws {
        let log = BoundedLog<Row>(in: LogBudget(maximumRows: 10))
        let masked = Mutex(0)
        for _ in 1...10 { _ = log.append(Row { masked.withLock { $0 += 1 } }) }
        let request = HTTPRequest(method: "GET", path: "/requests", query: [(name: "search", value: "get tea 200")])
        let search = try LogSearch(ControlDocument.builtIn.read(request).parameters)
        let cancelled = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            return await log.ids(matching: search, tasks: [:])
        }
        #expect(await cancelled.value == nil)
        #expect(masked.withLock { $0 } == 1)
        for _ in 1...2 { #expect(await log.ids(matching: search, tasks: [:])?.count == 10) }
        #expect(masked.withLock { $0 } == 10)
    }

    @Test(.without("first-run-at-once")) func whatTheLogsMaskIsNotFound() async throws {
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
