import Foundation

extension TestWorld {
    private struct Begun: Decodable {
        let login: Login
        let warnings: [String]
    }

    /// Creates the world of a test. The server resolves the options and the variables.
    init(beginning test: TestIdentity, _ options: Options, _ firstFailure: FirstFailure) async throws {
        let server = try await TestServer.shared.value
        let control = ControlClient(
            baseURL: "\(server.url)/worlds/\(server.worldName(for: test.name))", firstFailure: firstFailure)
        do {
            let begun = try await Self.begin(test, options, with: control)
            for warning in begun.warnings { Output.warnOnce(warning) }
            try self.init(control, login: begun.login, test: test, options: options)
        } catch {
            // A set-up can fail after it has created the world.
            _ = await Task { try await control.call("DELETE", "test?failed=true") }.result
            throw error
        }
    }

    /// Returns the world to how it began, with its seed, clock, settings and faults.
    ///
    /// The webhook handler and the findings stay.
    public func reset() async throws {
        try await call("POST", "reset")
        _ = try await Self.begin(test, options, with: control)
        // A sweep begins a new trace here.
        control.firstFailure.markUnreported()
    }

    private static func begin(_ test: TestIdentity, _ options: Options, with control: ControlClient) async throws
        -> Begun
    {
        let begun: Begun = try await control.read("PUT", "test", setUp(of: test, options))
        guard let seed = options.seed else { return begun }
        return try await load(seed, with: control)
    }

    private static func setUp(of test: TestIdentity, _ options: Options) -> JSON {
        let variables = TestServer.variables
        // The server reports a file that could not be read, unless `exec` has read it already.
        let profile = variables["SCHEDULER0_MOCK_PROFILE_FILE"].flatMap(FileManager.default.contents)
        return .fields([
            test.isUnique ? "name" : "place": .string(test.name), "command": .strings(test.command),
            "options": options.json, "seedFollows": .bool(options.seed != nil), "report": true,
            "environment": .object(JSONObject(variables.map { ($0.key, .string($0.value)) })),
            "profileFile": profile.map { .string($0.base64EncodedString()) },
        ])
    }

    private static func load(_ seed: Seed, with control: ControlClient) async throws -> Begun {
        switch seed {
        case .document(let json): return try await control.read("PUT", "test/seed", json)
        case .file(let path):
            do {
                let bytes = Array(try Data(contentsOf: URL(fileURLWithPath: path)))
                return try await control.read("PUT", "test/seed", bytes: bytes)
            } catch {
                throw Failure("the seed \(URL(fileURLWithPath: path).path): \(error.localizedDescription)")
            }
        }
    }
}
