import Foundation
import MockServer
import Scheduler0MockUserInput
import Sockets
import Synchronization

/// The server that all tests of this process share.
final class TestServer: Sendable {
    /// The variables from which the server works out a test's settings.
    static var variables: [String: String] {
        ProcessInfo.processInfo.environment.filter { name, value in
            !value.isEmpty
                && (["SCHEDULER0_EXEC", MockVariables.baseURL].contains(name) || name.hasPrefix(MockVariables.prefix))
        }
    }
    static let isSweeping = ProcessInfo.processInfo.environment["SCHEDULER0_SWEEP"] != nil
    static let shared = Task.detached { try await TestServer() }
    private static let hostsVariable = "SCHEDULER0_MOCK_WEBHOOK_HOSTS"

    let url: String
    /// Nil if the server is another process's.
    private let own: RunningServer?
    private let uses = Mutex<[String: Int]>([:])

    private init() async throws {
        // Swift Testing starts all tests at once, and each has several sockets, wherever the server runs.
        DescriptorLimit.raise()
        if let given = try Self.givenURL() {
            url = given
            own = nil
            try await checkVersion()
        } else {
            var options = ServerOptions()
            do { options.webhookHosts = try Self.variables[Self.hostsVariable].map(WebhookHosts.entries) } catch {
                throw TestWorld.Failure("\(Self.hostsVariable): \(error)")
            }
            let server = try await MockServer.start(options)
            url = server.baseURL
            own = server
        }
    }

    private static func givenURL() throws -> String? {
        if let exec = variables["SCHEDULER0_EXEC"] {
            guard let url = (try? JSON.parse(exec))?["url"]?.stringValue else {
                throw TestWorld.Failure("SCHEDULER0_EXEC was not set by `scheduler0-mock exec`; unset it")
            }
            return url
        }
        do { return try variables["SCHEDULER0_MOCK_URL"].map { try BaseURL($0).root } } catch {
            throw TestWorld.Failure("SCHEDULER0_MOCK_URL: \(error)")
        }
    }

    private func checkVersion() async throws {
        let version = try await ControlClient(baseURL: url).call("GET", "health")["version"]?.stringValue ?? "none"
        if let problem = versionProblem(ofServer: url, version, for: "this package") {
            throw TestWorld.Failure(problem)
        }
    }

    /// A name that never repeats. It seeds its world's IDs, so it differs between runs only on a shared server.
    func worldName(for test: String) -> String {
        let name = String(test.replacing(/[^A-Za-z0-9_]+/.matchingSemantics(.unicodeScalar), with: "-").suffix(100))
            .trimmingCharacters(in: ["-"])
        let count = uses.withLock { uses in
            uses[name, default: 0] += 1
            return uses[name, default: 0]
        }
        guard own == nil else { return "\(name)-\(count)" }
        return "\(name)-\(count)-\(ProcessInfo.processInfo.processIdentifier)-\(WallClock().now.milliseconds)"
    }
}
