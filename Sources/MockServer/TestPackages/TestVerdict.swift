import CivilTime
import ContractReport
import HTTPSyntax
import MockCore
import SweepPlanner
import WireJSON

/// Handles `POST test/verdict`, which decides whether a test has failed and what its package must print and do.
enum TestVerdict {
    static func respond(_ context: ServerCall) async throws -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        let body = context.call.body
        let setUp = try world.test.setUp()
        let hasPassed = body.text("outcome") == "passed"
        let isUnfinished = body.text("outcome") == "unfinished"
        if !isUnfinished, !body.flag("continues") { await holdWebhooksForGood(in: world.actor, of: world) }
        if hasPassed, !setUp.sharesClock, let job = await world.withTurn({ $0.world.unreachableJob(wall: $0.wall) }) {
            world.reports.add(job, advice: body.text("clockAdvice") ?? FailureReport.usualClockAdvice)
        }
        world.reports.noteVerdict(endsTest: !isUnfinished)
        let found = setUp.strictMode.findings(in: world.reports.own.report)
        let newFindings = isUnfinished ? [] : world.test.takeNew(found)
        let findings = hasPassed ? newFindings.compactMap(setUp.strictMode.failure) : []
        let allowed = newFindings.filter { !$0.isQuiet && setUp.strictMode.failure(for: $0) == nil }
        let hosts = world.reports.own.report?.unlistedHosts.all ?? []
        // `exec` prints a summary of its own.
        let notices = setUp.environment.exec == nil ? allowed.map(\.notice) + hosts.map(notice) : []
        if !body.flag("expectsFailure") { world.reports.add(failures: findings) }
        var failure = StrictMode.lines(findings)
        var warnings: [String] = []

        if let variant = setUp.variant, hasPassed, !body.flag("continues") {
            let trace = await world.withTurn { world.sweep.endRun(in: $0) }
            if let violation = trace?.violation { failure.append("\(variant.id): \(violation)") }
            if trace?.isApplied != true { warnings.append("the variant \(variant.id) never occurred in this test") }
        }

        // In a shared world, a later test may still use the set-up.
        let isOver = !isUnfinished && !(hasPassed && body.flag("continues"))
        let excused = (context.headers["X-Mock-Excused"] ?? "").split(separator: " ").map { $0.percentDecoded() }
        let (now, notes) = await world.withTurn { turn in
            if hasPassed { turn.world.noteEndOfTest(excusing: excused) }
            return (turn.now, isOver ? UnusedNote.take(from: world, in: turn) : [])
        }
        let unused = hasPassed && failure.isEmpty ? notes : []
        let rule = setUp.strictMode.rules.first { $0 == .failOnUnused || $0 == .standard }
        func isForbidden(_ note: UnusedNote) -> Bool { rule == .failOnUnused || rule == .standard && note.isAboutFault }
        let (forbidden, noted) = (unused.filter(isForbidden), unused.filter { !isForbidden($0) })
        if let rule, !forbidden.isEmpty { failure = [rule.heading] + forbidden.map(\.line) }
        warnings += noted.map(\.line)

        let hasFailed = body.text("outcome") == "failed" || !failure.isEmpty
        var report: [String] = []
        if hasFailed || isUnfinished {
            report = await TestSummary.report(of: world, body, host: context.call.host)
            report += body.list("handlerErrors").flatMap(describe)
        }
        return ControlResponse.json([
            "failed": .bool(hasFailed), "failure": .string(TestSummary.printable(failure)),
            "findings": .array(findings.map(\.json) + forbidden.map { $0.forbiddenFinding(by: rule ?? .standard) }),
            "report": .string(TestSummary.printable(report)),
            "warnings": TestSummary.printableList(warnings), "notices": .array(notices),
            "saveTo": .string(report.isEmpty ? "" : setUp.environment.recordingFolder ?? ""),
            "keep": .bool(hasFailed && setUp.environment.hasExternalServer), "now": .string(now.rfc3339()),
            "unused": .array(noted.map(\.json)),
        ])
    }

    /// `POST test/handler-error`.
    static func noteHandlerError(_ context: ServerCall) -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        world.reports.add(handlerError: context.call.body.text("message") ?? "")
        return ControlResponse.done
    }

    /// `POST test/teardown`.
    static func beginTeardown(_ context: ServerCall) async -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        await holdWebhooksForGood(in: world.actor, of: world)
        return ControlResponse.done
    }

    private static func holdWebhooksForGood(in actor: isolated WorldActor, of world: ServedWorld) {
        world.reports.add(unsent: actor.webhooks.held.endTest())
    }

    private static func notice(about host: UnlistedHost) -> JSON {
        let text = JSON.string(TestSummary.printable([host.warning]))
        return ["cause": text, "text": text, "important": true]
    }

    private static func describe(handlerError error: ControlValues) -> [String] {
        let count = error.number("count") ?? 1
        // Node indents its stack, which would otherwise be masked as the continuation of a secret in the message.
        let frame = "\n    at "
        let parts = (error.text("text") ?? "").split(separator: frame, omittingEmptySubsequences: false)
        let text = SecretMask.masked(texts: parts.map(String.init)).joined(separator: frame)
        let lines = text.replacing("\t", with: "    ").split(whereSeparator: \.isNewline)
        return ["the webhook handler failed\(count > 1 ? ", \(count) times" : ""):"] + lines.map { "  | \($0)" }
    }
}
