import ContractReport
import ContractSuite
import Logging
import MockCore
import MockServer
import OpenAPIContract
import Scheduler0Client
import Sockets
import WireJSON

/// A healthy server on a free port, for one test.
struct TestServer {
    let running: RunningServer

    static func start(
        apiLevel: APILevel = .v1_0, database: String? = nil, _ change: (inout ServerOptions) -> Void = { _ in }
    ) async throws -> TestServer {
        var world = WorldOptions()
        world.profile = .documented
        world.apiLevel = apiLevel
        world.backupDirectory = "\(database ?? "/tmp/scheduler0-suite-\(UInt64.random(in: 0...UInt64.max))").backups"
        var options = ServerOptions(world: world, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        options.port = 0
        options.databasePath = database
        change(&options)
        return TestServer(running: try await MockServer.start(options))
    }

    var target: SuiteTarget {
        SuiteTarget(baseURL: running.baseURL, operatorLogin: ("username", "password"), account: 123)
    }

    func stop() async throws { try await running.stop() }
}

extension Suite {
    /// A suite with the document of this package, for a cluster that nobody else needs.
    init(_ target: SuiteTarget, _ options: SuiteOptions = .init()) throws {
        var options = options
        options.isTestCluster = true
        let (document, source) = try Self.documented.get()
        self.init(target: target, options: options, document: document, source: source, wall: { WallClock().now })
    }

    private static let documented = Result {
        let source = try JSON.parse(APIDocument.builtIn.get().bytes)
        return (try OpenAPIDocument(source.asDocumented), source)
    }
}

extension WebhookInbox {
    /// An inbox behind a listener on a free port. The webhooks pass through `spoiler`.
    static func listening(behind spoiler: SpoilingTransport? = nil) async throws -> (WebhookInbox, Listener) {
        let listener = try await Listener.bind(.tcp(host: "127.0.0.1", port: 0), connectionLimit: 100)
        let inbox = WebhookInbox(baseURL: "http://127.0.0.1:\(listener.port)")
        @Sendable func receive(_ webhook: HTTPRequest) -> Int {
            inbox.receive(method: webhook.method, target: webhook.target, headers: webhook.headers, body: webhook.body)
        }
        try await listener.serve {
            let status = spoiler?.deliver($0, to: receive) ?? receive($0)
            return HTTPResponse(status: status, headers: inbox.headers(for: status), body: .empty)
        }
        return (inbox, listener)
    }
}
