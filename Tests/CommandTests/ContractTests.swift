import Foundation
import SocketTesting
import TestTraits
import Testing

@Suite("contract", .alone)
struct ContractTests {
    private static let login = ["--username", "username", "--password", "password"]

    /// Runs `contract`; what stands in the way is told in one line, with exit code 2.
    private func obstacle(_ arguments: [String]) async throws -> String {
        let result = try await Program(["contract"] + arguments).result()
        #expect(result.exitCode == 2 && result.output.isEmpty)
        #expect(result.errorLines.count == 1, "\(result.error)")
        return result.error.hasPrefix("scheduler0-mock: ")
            ? String(result.errorLines.first?.dropFirst(17) ?? "") : result.error
    }

    @Test(arguments: [
        ([], "--base-url is missing: the URL of the server, such as http://127.0.0.1:7070"),
        (
            ["--base-url", closedURL],
            "contract: no credentials: give --api-key, --api-secret and --account-id, or --username and --password"
        ),
        (["--base-url", closedURL, "--api-key", "a"], "--api-key needs --api-secret"),
        (["--base-url", closedURL, "--password", "a"], "--password needs --username"),
        (
            ["--base-url", closedURL] + login,
            "contract: \(closedURL) cannot be reached: nothing listens there"
        ),
        (
            ["--base-url", "http://127.0.0.1:65536"] + login,
            #"contract: "http://127.0.0.1:65536" is not an http or https URL"#
        ),
        (
            ["--base-url", closedURL, "--only", "nonsense"] + login,
            #"contract: unknown scenario "nonsense"; --list names them all"#
        ),
        (
            ["--base-url", closedURL, "--webhook-url", closedURL] + login,
            "--webhook-url needs --webhook-listen HOST:PORT"
        ),
        (
            ["--base-url", closedURL, "--webhook-listen", "127.0.0.1:0", "--webhook-url", "here"] + login,
            "--webhook-url: 'here' is not an http or https URL such as http://127.0.0.1:7070"
        ),
        (["--har", "/nonsense"], "--har: /nonsense cannot be read: there is no such file"),
        (
            ["--base-url", closedURL, "--openapi", "/nonsense"] + login,
            "--openapi: /nonsense cannot be read: there is no such file"
        ),
        (
            ["--base-url", closedURL, "--report", "pdf=a"] + login,
            "--report: 'pdf=a' is not a report format: use junit=FILE, json=FILE, html=FILE, text=FILE or github"
        ),
        (
            ["--base-url", closedURL, "--report", "json=/dev/null/a"] + login,
            "--report: /dev/null/a cannot be written: /dev/null is not a directory"
        ),
    ])
    func aRunThatCannotStartIsReportedInOneLine(arguments: [String], line: String) async throws {
        #expect(try await obstacle(arguments) == line)
    }

    @Test func anErrorInAYAMLDocumentHasItsLine() async throws {
        let path = temporaryPath("document.yaml")
        try "# mine\nopenapi: 3.1.0\ninfo: {title: a, version: b}\n".write(
            toFile: path, atomically: true, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: path) }
        let line = try await obstacle(["--base-url", closedURL, "--openapi", path] + Self.login)
        #expect(line == "--openapi: \(path): #: paths is missing (line 2, column 1)")
    }

    @Test func wrongCredentialsCannotCheckAnything() async throws {
        let (server, url) = try await Program.serve()
        let line = try await obstacle(["--base-url", url, "--username", "username", "--password", "wrong"])
        #expect(line.hasPrefix("contract: \(url) rejects the credentials: "))
        server.signal(SIGTERM)
        _ = try await server.result()
    }

    @Test func oneScenarioIsRunAndAppearsInEachReport() async throws {
        let folder = temporaryPath("reports")
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let (server, url) = try await Program.serve("--profile", "documented")
        let formats = ["junit", "json", "html", "text"]
        let reports = formats.flatMap { ["--report", "\($0)=\(folder)/report.\($0)"] }
        let result = try await Program(
            ["contract", "--base-url", url, "--only", "projects"] + reports + Self.login
        ).result()
        #expect(result.exitCode == 0)
        #expect(result.error == "scheduler0-mock: contract: scenario 1 of 1: projects\n")
        let unchecked = "; not checked: whether jobs run (the scenario runs was not selected)\n"
        #expect(result.output.hasSuffix("GREEN: the contract is kept" + unchecked))
        for format in formats { #expect(FileManager.default.fileExists(atPath: "\(folder)/report.\(format)")) }
        let uncovered = try await Program(
            ["contract", "--base-url", url, "--only", "projects", "--min-coverage", "50"] + Self.login
        ).result()
        #expect(uncovered.exitCode == 1)
        #expect(uncovered.output.hasSuffix(" % is below 50 %" + unchecked))
        server.signal(SIGTERM)
        _ = try await server.result()
    }

    @Test func anInterruptedRunCleansUpAndSaysSo() async throws {
        let (server, url) = try await Program.serve()
        func hasSuitesWorld() async throws -> Bool {
            try await HTTP.send("GET", "\(url)/__admin/worlds").body.contains("contract-suite-")
        }
        let program = try Program(["contract", "--base-url", url, "--report", "json=-"] + Self.login)
        while try await !hasSuitesWorld() { try await Task.sleep(for: .milliseconds(20)) }
        program.signal(SIGINT)
        let result = try await program.result()
        #expect(result.exitCode == 130)
        #expect(try await !hasSuitesWorld())
        #expect(
            result.errorLines == [
                "scheduler0-mock: interrupted: removing test data (interrupt again to exit immediately)"
            ])
        let report = try JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [String: Any]
        #expect(report?["interrupted"] as? Bool == true && report?["passed"] as? Bool == false)
        server.signal(SIGTERM)
        _ = try await server.result()
    }
}
