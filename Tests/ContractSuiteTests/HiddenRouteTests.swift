import ContractReport
import ContractSuite
import MockCore
import MockServer
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import TestTraits
import Testing
import WireJSON

/// A gateway hides `/cluster` and `/accounts`. Unless a test says otherwise, the user's document omits them.
@Suite(.alone, .needs("/usr/sbin/nginx", "/usr/sbin/haproxy"))
struct HiddenRouteTests {
    enum Rule: Sendable {
        /// The arguments of `return`.
        case nginx(String)
        /// The action of `http-request`.
        case haproxy(String)

        func gateway(before server: TestServer, hiding paths: [String]) async throws -> Gateway {
            switch self {
            case .nginx(let response):
                let locations = paths.map { "location /api/v1\($0) { return \(response); }" }
                return try await .nginx(before: server, server: locations.joined(separator: "\n"))
            case .haproxy(let action):
                let rules = paths.map { "http-request \(action) if { path_beg /api/v1\($0) }" }
                return try await .haproxy(before: server, (["timeout tarpit 1ms"] + rules).joined(separator: "\n"))
            }
        }
    }

    private static let envelope = #"403 '{"data": "blocked", "success": false}'"#

    /// - Parameter scopes: Those of the key, or nil for the operator.
    private func report(
        _ rule: Rule, hiding paths: [String] = ["/cluster", "/accounts"], scopes: [Scope]?, only: [String],
        areOmitted: Bool = true, account: Int64? = 123
    ) async throws -> Report {
        let server = try await TestServer.start { $0.admin = .nobody }
        let gateway = try await rule.gateway(before: server, hiding: paths)
        defer { gateway.stop() }
        var target = SuiteTarget(baseURL: gateway.baseURL, operatorLogin: ("username", "password"), account: account)
        if let scopes {
            let client = try Scheduler0(
                baseURL: server.running.baseURL, authentication: .operator(username: "username", password: "password"),
                account: 123)
            let made = try await client.createCredential(CredentialCreate(createdBy: "me", scopes: scopes))
            (target.operatorLogin, target.key) = (nil, (made.apiKey, made.secret ?? ""))
        }
        var options = SuiteOptions()
        options.only = only
        options.maximumWait = .seconds(1)
        options.isTestCluster = true
        let builtIn = try JSON.parse(APIDocument.builtIn.get().bytes).asDocumented
        var source = builtIn
        source.edit("/paths") { all in
            .object(
                JSONObject((all.objectValue ?? [:]).filter { !areOmitted || !paths.contains(where: $0.key.hasPrefix) }))
        }
        let suite = try Suite(
            target: target, options: options, document: OpenAPIDocument(source), source: source,
            builtInDocument: OpenAPIDocument(builtIn), wall: { WallClock().now })
        let result = await Task { try await suite.run() }.result
        try await server.stop()
        return try result.get()
    }

    private func outcome(of name: String, in report: Report) -> Check.Outcome? {
        report.checks.first { $0.name == name }?.outcome
    }

    private let unreached = Check.Outcome.skipped(reason: "needs a route that the server does not have")

    @Test(arguments: [
        Rule.nginx("444"), .nginx("302 /login"), .nginx("401"), .nginx("503"), .haproxy("reject"), .haproxy("tarpit"),
    ])
    func aPlainKeySkipsTheirAccessChecks(rule: Rule) async throws {
        let report = try await report(rule, scopes: [.read, .write, .execute], only: ["routing", "authentication"])
        #expect(report.findings.isEmpty && report.outage == nil, "\(TerminalReport(report, .screen).text)")
        #expect(outcome(of: "dumpJobQueues needs a credential", in: report) == unreached)
        #expect(outcome(of: "addAccountTokens needs a credential", in: report) == unreached)
        #expect(outcome(of: "listJobs needs a credential", in: report) == .passed)
    }

    @Test func aTarpitForOnePathIsNoResponseOfItsOperation() async throws {
        let report = try await report(
            .haproxy("tarpit"), hiding: ["/cluster/dump/schedule-queue"], scopes: [.write], only: ["authentication"])
        #expect(report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
        #expect(outcome(of: "dumpScheduleQueue needs a credential", in: report) == unreached)
    }

    @Test(
        arguments: [
            (Rule.haproxy("deny"), [Scope.admin]), (.nginx(envelope), [.admin]), (.nginx("401"), nil),
            (.nginx("302 /login"), nil),
        ] as [(Rule, [Scope]?)])
    func anAdminStaysOneAndSkipsTheirScenarios(rule: Rule, scopes: [Scope]?) async throws {
        let report = try await report(rule, scopes: scopes, only: ["routing", "scopes", "accounts", "cluster"])
        #expect(report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
        #expect(outcome(of: "an operator or admin grants scope admin", in: report) == .passed)
        #expect(outcome(of: "the nodes are listed", in: report) == unreached)
    }

    @Test(arguments: [(Rule.haproxy("reject"), nil), (.nginx("444"), [.admin])] as [(Rule, [Scope]?)])
    func anAdminSkipsAccountsThatCloseTheConnection(rule: Rule, scopes: [Scope]?) async throws {
        let report = try await report(rule, hiding: ["/accounts"], scopes: scopes, only: ["accounts", "projects"])
        #expect(report.findings.isEmpty, "\(TerminalReport(report, .screen).text)")
        #expect(outcome(of: "the name of a deleted project can be used again", in: report) == .passed)
    }

    @Test(arguments: [Rule.nginx("444"), .nginx("503")])
    func anAdminDoesNotWaitForAClusterThatAlwaysFails(rule: Rule) async throws {
        let error = await #expect(throws: CouldNotRun.self) {
            try await report(rule, scopes: [.admin], only: ["projects"])
        }
        #expect("\(try #require(error))".contains("Nothing was written. If a gateway hides /cluster"))
    }

    @Test(arguments: [Rule.nginx("404"), .haproxy("reject")])
    func theOperatorIsAskedForAnAccount(rule: Rule) async throws {
        let error = await #expect(throws: CouldNotRun.self) {
            try await report(rule, scopes: nil, only: ["health"], account: nil)
        }
        #expect("\(try #require(error))".contains("cannot create an account: give --account-id"))
    }

    @Test func anAdminKeyStaysInItsAccountIfOnlyAccountsIsHidden() async throws {
        let report = try await report(
            .nginx("404"), hiding: ["/accounts"], scopes: [.admin], only: ["projects"], areOmitted: false)
        #expect(!report.hasFailed && report.notes.contains("/accounts returns 404, so the run stayed in account 123"))
    }

    @Test(arguments: [
        (Rule.nginx("503"), Scope.read), (.nginx("444"), .read), (.haproxy("deny"), .admin), (.nginx("404"), .admin),
    ])
    func documentedRoutesAreOneFindingAndNoOutage(rule: Rule, scope: Scope) async throws {
        let report = try await report(
            rule, scopes: [scope, .write], only: ["routing", "authentication", "scopes", "cluster"], areOmitted: false)
        #expect(report.findings.count == 1 && report.outage == nil, "\(TerminalReport(report, .screen).text)")
        #expect(outcome(of: "a key without scope admin cannot grant it", in: report) == .passed)
    }
}
