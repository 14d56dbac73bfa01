import ContractSuite
import Foundation
import MockServer
import SocketTesting

/// nginx or HAProxy before a server: the real programs, on loopback, with a configuration of ours.
final class Gateway: Sendable {
    struct NotStarted: Error, CustomStringConvertible { let description: String }

    let baseURL: String
    private let reservedPort = ReservedPort()
    private let process: Process
    private let folder: URL

    /// nginx as its manual shows it for a proxy.
    ///
    /// - Parameters:
    ///   - http: Directives for all servers.
    ///   - server: Directives beside the one location.
    ///   - location: Directives where requests are passed on.
    static func nginx(
        before server: TestServer, http: String = "", server more: String = "", location: String = ""
    ) async throws -> Gateway {
        try await Gateway("/usr/sbin/nginx") {
            ["-e", "stderr", "-c", $0]
        } configuration: { port, folder in
            """
            daemon off; master_process off; pid \(folder)/pid;
            events { worker_connections 512; }
            http {
              access_log off;
              client_body_temp_path \(folder)/body; proxy_temp_path \(folder)/proxy;
              fastcgi_temp_path \(folder)/fastcgi; uwsgi_temp_path \(folder)/uwsgi; scgi_temp_path \(folder)/scgi;
              \(http.replacing("FOLDER", with: folder))
              server {
                listen 127.0.0.1:\(port);
                \(more)
                location / { proxy_pass \(server.running.baseURL); \(location) }
              }
            }

            """
        }
    }

    /// - Parameter rules: Lines of the frontend.
    static func haproxy(before server: TestServer, _ rules: String = "") async throws -> Gateway {
        try await Gateway("/usr/sbin/haproxy") {
            ["-db", "-f", $0]
        } configuration: { port, _ in
            """
            defaults
              mode http
              timeout connect 5s
              timeout client 60s
              timeout server 60s
            frontend web
              bind 127.0.0.1:\(port)
              \(rules)
              default_backend api
            backend api
              server one \(server.running.baseURL.dropFirst("http://".count))

            """
        }
    }

    private init(
        _ program: String, _ arguments: (String) -> [String], configuration: (Int, String) -> String
    ) async throws {
        folder = FileManager.default.temporaryDirectory.appendingPathComponent("gateway-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let port = reservedPort.number
        let file = folder.appendingPathComponent("configuration")
        try configuration(port, folder.path).write(to: file, atomically: true, encoding: .utf8)
        baseURL = "http://127.0.0.1:\(port)"
        process = Process()
        process.executableURL = URL(fileURLWithPath: program)
        process.arguments = arguments(file.path)
        process.standardOutput = FileHandle.nullDevice
        process.standardError = try Self.log(folder)
        try process.run()
        try await waitUntilItListens(port)
    }

    private static func log(_ folder: URL) throws -> FileHandle {
        let path = folder.appendingPathComponent("log").path
        _ = FileManager.default.createFile(atPath: path, contents: nil)
        return try FileHandle(forWritingTo: URL(fileURLWithPath: path))
    }

    private func waitUntilItListens(_ port: Int) async throws {
        for _ in 0..<500 where process.isRunning {
            if let connection = try? await RawConnection.open(port: port) { return await connection.close() }
            try await Task.sleep(for: .milliseconds(10))
        }
        let log = try? String(contentsOf: folder.appendingPathComponent("log"), encoding: .utf8)
        throw NotStarted(description: "\(process.arguments ?? []): \(log ?? "")")
    }

    func stop() {
        process.terminate()
        // `waitUntilExit` can miss an end that has been told to another thread already, and then waits for ever.
        for _ in 0..<300 where process.isRunning { usleep(10_000) }
        if process.isRunning { kill(process.processIdentifier, SIGKILL) }
        try? FileManager.default.removeItem(at: folder)
    }
}
