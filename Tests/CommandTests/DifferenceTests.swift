import Foundation
import TestTraits
import Testing

/// What a green run says of the real server.
@Suite("Differences at the command", .alone)
struct DifferenceTests {
    private static let script = """
        curl -s "$SCHEDULER0_BASE_URL/api/v1/executors/99" -H "X-API-Key: $SCHEDULER0_API_KEY" \
        -H "X-Secret-Key: $SCHEDULER0_API_SECRET" -H "X-Account-ID: $SCHEDULER0_ACCOUNT_ID" >/dev/null
        """

    @Test(.needs("curl")) func execEndsByListingDifferencesFromTheRealServer() async throws {
        let result = try await Program.run(
            "exec", "--profile=documented", "--log-level", "error", "--", "sh", "-c", Self.script)
        #expect(
            result.errorLines == [
                "scheduler0-mock exec: 1 requests served, 0 contract violations",
                "scheduler0-mock exec: differences from the real server:",
                "  unknown-executor-is-zero (1): the real server returns 200: an executor with id 0 and empty values",
                "    Treat an executor with id 0 as not found.",
            ])
        #expect(result.exitCode == 0)
        let strict = try await Program.run("exec", "--fail-on-differences", "--", "sh", "-c", Self.script)
        #expect(strict.exitCode == 1)
        let real = try await Program.run(
            "exec", "--fail-on-differences", "--no-quirk", "unknown-executor-is-zero", "--", "sh", "-c", Self.script)
        #expect(real.exitCode == 0)
    }

    @Test func anUnknownQuirkIsNamed() async throws {
        let result = try await Program.run("exec", "--no-quirk", "cron", "--", "true")
        #expect(result.exitCode == 2)
        #expect(
            result.errorLines == [
                "scheduler0-mock: --no-quirk: unknown quirk cron; scheduler0-mock differences lists them"
            ])
    }

    @Test func thePagesOfTheDocumentationArePrinted() async throws {
        let root = URL(fileURLWithPath: #filePath)
            .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        for name in ["differences", "faults"] {
            let page = try String(contentsOf: root.appending(path: "docs/reference/\(name).md"), encoding: .utf8)
            #expect(try await Program.run(name, "--markdown").output == page)
        }
    }
}
