import ContractReport
import Foundation

extension TestWorld {
    private struct Verdict: Decodable {
        struct Notice: Decodable {
            let cause: String
            let text: String
        }

        let failed: Bool
        /// Why the server fails a test that has passed its own assertions.
        let failure: String
        let report: String
        let warnings: [String]
        let notices: [Notice]
        let saveTo: String
        let keep: Bool
    }

    /// Has the server judge the test, prints what it says, and deletes the world.
    func end<Value>(after body: Result<Value, any Error>) async throws {
        let thrown: (any Error)? = if case .failure(let error) = body { error } else { nil }
        let outcome = control.firstFailure.isAssertion ? .failed : TestOutcome(thrown: thrown)
        // The task of a test that ran out of time is cancelled, and would send nothing.
        let result = await Task {
            if outcome == .failed { try await control.reportFailure(thrown: thrown) }
            try await judge(outcome)
        }.result
        await receiver.close()
        guard case .failure(let error) = result else { return }
        // This error must not replace the test's own.
        guard outcome == .passed else { return Output.write("\(error)") }
        throw error
    }

    private func judge(_ outcome: TestOutcome) async throws {
        let facts: JSON = [
            "outcome": .string(outcome.rawValue), "handlerErrors": await receiver.errors,
            "clockAdvice": "Let the application read world.now() in place of the system's clock.",
        ]
        let verdict: Verdict = try await control.read("POST", "test/verdict", facts)
        let test = PlainText.oneLine(self.test.name)
        for warning in verdict.warnings { Output.write("warning: \(test): \(warning)") }
        for notice in verdict.notices { Output.warnOnce("\(test): \(notice.text)", cause: notice.cause) }
        if verdict.failed {
            var lines = ["\(test) failed in \(baseURL)", verdict.report]
            if !verdict.saveTo.isEmpty { lines.append(await saveRecording(in: verdict.saveTo)) }
            Output.write(lines.joined(separator: "\n"))
        }
        try await call("DELETE", "test?failed=\(verdict.failed)&keep=\(verdict.keep)")
        if !verdict.failure.isEmpty { throw Failure(verdict.failure) }
    }

    /// Returns a line for the report.
    private func saveRecording(in folder: String) async -> String {
        let file = URL(fileURLWithPath: "\(folder)/\(baseURL.split(separator: "/").last ?? "").json")
        do {
            let recording = try await control.send("GET", "recording")
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            try Data(recording).write(to: file, options: .atomic)
            return "recording: scheduler0-mock replay '\(file.path.replacing("'", with: #"'\''"#))' --serve"
        } catch {
            return "cannot save the recording in \(folder): \(error.localizedDescription)"
        }
    }
}
