import ContractReport
import ContractSuite
import Foundation
import MockServer
import TestTraits
import Testing

/// The suite as the operator of a cluster runs it: through a gateway.
@Suite(.alone, .needs("/usr/sbin/nginx", "/usr/sbin/haproxy"))
struct GatewayTests {
    /// Runs the named scenarios, or all, through a gateway in front of a healthy server.
    private func report(
        _ only: String..., through start: (TestServer) async throws -> Gateway
    ) async throws -> Report {
        let server = try await TestServer.start()
        let gateway = try await start(server)
        defer { gateway.stop() }
        var options = SuiteOptions()
        options.only = only
        let target = SuiteTarget(baseURL: gateway.baseURL, operatorLogin: ("username", "password"))
        let report = try await Suite(target, options).run()
        try await server.stop()
        return report
    }

    private func sentences(_ report: Report) -> [String] {
        TerminalReport(report, .screen).text.split(separator: "\n").filter { $0.contains(". BREACH ") }.map(String.init)
    }

    @Test(.needsOptimisation) func aStockNginxIsGreen() async throws {
        let report = try await report { try await .nginx(before: $0) }
        #expect(!report.hasFailed && report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
        #expect(report.coverage.provocablePercentage >= 95)
    }

    @Test func aStockHAProxyIsGreen() async throws {
        let report = try await report(
            "routing", "browsers", "wire-limits", "projects", "jobs", "freshness", "cluster-states"
        ) { try await .haproxy(before: $0) }
        #expect(!report.hasFailed && report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
    }

    @Test func aGatewayMayCompressListsAndPassChunksOn() async throws {
        let report = try await report("paging", "bodies") {
            try await .nginx(
                before: $0, http: "gzip on; gzip_types application/json;",
                location: "proxy_http_version 1.1; proxy_request_buffering off;")
        }
        #expect(report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
        let checks = report.checks.filter { $0.name.hasSuffix("with gzip") || $0.name.hasSuffix("a chunked body") }
        #expect(checks.map(\.outcome) == Array(repeating: .passed, count: 10))
    }

    @Test func aDeniedMethodIsOneFinding() async throws {
        let report = try await report("projects", "executors", "credentials") {
            try await .haproxy(before: $0, "http-request deny if METH_DELETE")
        }
        #expect(report.findings.count == 1, "\(TerminalReport(report, .screen).text)")
        #expect(report.findings[0].count > 20)
        #expect(sentences(report).first?.contains("DELETE is denied: the gateway returns 403") == true)
        #expect(TerminalReport(report, .screen).text.split(separator: "\n").count < 40)
    }

    @Test func anErrorPageIsOneFinding() async throws {
        let report = try await report("projects", "executors") {
            try await .nginx(before: $0, server: "location /api/v1/executors { return 404; }")
        }
        #expect(report.findings.count == 1, "\(TerminalReport(report, .screen).text)")
        #expect(sentences(report).first?.contains("/api/v1/executors is blocked") == true)
    }

    @Test func aCacheIsOneFinding() async throws {
        let report = try await report("freshness", "projects", "executors") {
            try await .nginx(
                before: $0, http: "proxy_cache_path FOLDER/cache keys_zone=api:1m;",
                location: "proxy_cache api; proxy_cache_valid 200 1m;")
        }
        #expect(report.findings.count == 1, "\(TerminalReport(report, .screen).text)")
        #expect(sentences(report).first?.contains("GET is served from a cache") == true)
    }

    /// Without a word on when to come back: the suite slows down, and all else is judged.
    @Test(arguments: [429, 503])
    func aRateLimitIsOneFinding(status: Int) async throws {
        let report = try await report("projects") {
            try await .nginx(
                before: $0, http: "limit_req_zone $server_addr zone=all:1m rate=50r/s;",
                location: "limit_req zone=all; limit_req_status \(status);")
        }
        #expect(report.findings.count == 1, "\(TerminalReport(report, .screen).text)")
        #expect(sentences(report).first?.contains("rate-limits requests: \(status)") == true)
        let throttled = report.checks.count {
            $0.outcome == .skipped(reason: "the server throttles every overlapping write")
        }
        #expect(report.counts.failed == 0 && report.counts.skipped == throttled)
    }

    @Test func aRunBelowTheRateLimitPasses() async throws {
        let server = try await TestServer.start()
        let gateway = try await Gateway.nginx(
            before: server, http: "limit_req_zone $server_addr zone=all:1m rate=50r/s;",
            location: "limit_req zone=all burst=5 nodelay;")
        defer { gateway.stop() }
        var options = SuiteOptions()
        options.only = ["projects"]
        options.rate = 40
        let report = try await Suite(
            SuiteTarget(baseURL: gateway.baseURL, operatorLogin: ("username", "password")), options
        ).run()
        #expect(report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
        try await server.stop()
    }

    @Test func aServerLostHalfWayEndsTheRunWithOneFinding() async throws {
        let server = try await TestServer.start()
        let gateway = try await Gateway.nginx(before: server)
        defer { gateway.stop() }
        var options = SuiteOptions()
        options.only = ["projects", "jobs", "paging"]
        let suite = try Suite(
            SuiteTarget(baseURL: gateway.baseURL, operatorLogin: ("username", "password")), options)
        let (signals, signal) = AsyncStream.makeStream(of: Void.self)
        let running = Task {
            defer { signal.finish() }
            return try await suite.run { if $0.name.contains("ordered by") { signal.yield() } }
        }
        for await _ in signals { break }
        try await server.stop()
        let report = try await running.value
        #expect(report.hasFailed && report.findings.count == 1, "\(TerminalReport(report, .screen).text)")
        #expect(report.notes.contains("the gateway keeps returning 502: not all scenarios ran"))
    }

    @Test func withoutServerNothingIsJudged() async throws {
        let server = try await TestServer.start()
        let gateway = try await Gateway.nginx(before: server)
        defer { gateway.stop() }
        try await server.stop()
        let suite = try Suite(SuiteTarget(baseURL: gateway.baseURL, operatorLogin: ("username", "password")))
        let error = await #expect(throws: CouldNotRun.self) { try await suite.run() }
        #expect(
            error?.description.contains("the gateway cannot reach the server: 502") == true,
            "\(error as Any)")
    }

    @Test func aRedirectNamesWhereItLeads() async throws {
        let server = try await TestServer.start()
        let gateway = try await Gateway.nginx(before: server, server: "return 301 https://api.example$request_uri;")
        defer { gateway.stop() }
        let suite = try Suite(
            SuiteTarget(baseURL: gateway.baseURL + "/api/v1/", operatorLogin: ("username", "password")))
        let error = await #expect(throws: CouldNotRun.self) { try await suite.run() }
        #expect(error?.description.hasSuffix("give --base-url https://api.example") == true, "\(error as Any)")
        try await server.stop()
    }

    @Test func aHeaderThatBothSendIsOneFinding() async throws {
        let report = try await report("browsers", "projects") {
            try await .nginx(before: $0, location: "add_header Access-Control-Allow-Origin *;")
        }
        #expect(report.findings.count == 1, "\(TerminalReport(report, .screen).text)")
        #expect(sentences(report).first?.contains("Access-Control-Allow-Origin") == true)
    }
}
