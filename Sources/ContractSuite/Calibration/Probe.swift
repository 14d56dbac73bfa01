import ContractReport
import WireJSON

/// What the suite knows about one quirk: an experiment that tells whether a server has it, whichever others it has, and
/// the checks that fail because of it.
struct Probe: Sendable {
    typealias Result = Calibration.Result

    /// The order matters. The first probes need an account without executors, and the last can make a gateway take the
    /// server out of service.
    static let all: [Probe] = Array(
        [
            emptyLists, formats, credentials, executors, jobRules, jobUpdates, storedValues, uncheckedInput, schedules,
            lists, prompts, cluster,
            closedConnections, withoutExperiment,
        ].joined())

    let quirk: String
    /// The failures in scenarios that are listed as known deviations if the server has the quirk.
    private(set) var deviations: [KnownDeviation] = []
    /// Throws a `Result` to end early as undecided.
    private let run: @Sendable (Prober) async throws -> Result

    init(_ quirk: String, _ run: @escaping @Sendable (Prober) async throws -> Result) {
        self.quirk = quirk
        self.run = run
    }

    /// Adds failures that the quirk causes in scenarios.
    ///
    /// - Parameter row: The row of server-behaviour 13.2.
    func explains(row: Int, _ summary: String, _ signs: [KnownDeviation.Sign]) -> Probe {
        var probe = self
        probe.deviations.append(KnownDeviation(row: row, summary, signs))
        return probe
    }

    func result(with prober: Prober) async -> Result {
        let recorder = prober.test.recorder
        recorder.beginCheck()
        var result: Result
        do { result = try await run(prober) } catch { result = error as? Result ?? Result(.notProbed, "\(error)") }
        await LoopbackRefusal(prober.test).skipIfMet(hasFailed: [.unrecognized, .notProbed].contains(result.outcome))
        let seen = recorder.endCheck()
        if let obstacle = seen.obstacle {
            // No scenario will get further, so the responses that have led to the obstacle are reported now.
            for finding in seen.findings where finding.operationID == obstacle.finding.operationID {
                recorder.change { $0.add(finding) }
            }
            prober.obstacle = prober.obstacle ?? obstacle.message
            result = Result(.notProbed, obstacle.message)
        } else if let reason = seen.skipReason {
            result = Result(reason == SkipReason.missingRoute ? .unrecognized : .notProbed, reason)
        } else if let finding = seen.suspect ?? seen.findings.first(where: { $0.fault != nil }),
            let fault = finding.fault, let exchange = finding.exchange
        {
            result = Result(.notProbed, fault.words(for: exchange))
        }
        let printable = SecretMask.masked(text: result.reason).unicodeScalars.map { scalar -> Character in
            scalar.properties.generalCategory == .control ? " " : Character(scalar)
        }
        return Result(result.outcome, String(printable), lacksScope: result.lacksScope)
    }
}

extension Calibration.Result {
    /// The outcome is `unrecognized` unless the evidence fits exactly one of the two behaviours.
    init(present: Bool, absent: Bool, _ evidence: String) {
        if present == absent {
            self.init(.unrecognized, "fits neither behaviour: \(evidence)")
        } else {
            self.init(present ? .present : .absent, evidence)
        }
    }
}

extension RawResponse {
    /// A status, and for an error a part of its message. An error with another message has another cause.
    struct Pattern: ExpressibleByIntegerLiteral {
        let status: Int
        var message = ""

        init(integerLiteral status: Int) { self.status = status }

        static func error(_ status: Int, _ message: String) -> Pattern {
            var pattern = Pattern(integerLiteral: status)
            pattern.message = message
            return pattern
        }
    }

    var text: String { String(decoding: body, as: UTF8.self) }

    /// For a valid request: whether the server is failing or no longer accepts the credentials.
    var isOutage: Bool { status == 401 || status >= 500 }

    func matches(_ pattern: Pattern) -> Bool {
        guard status == pattern.status else { return false }
        guard status == 204 || json?["success"]?.boolValue == (status < 300) else { return false }
        return pattern.message.isEmpty || data.text.localizedLowercaseContains(pattern.message)
    }

    private var reportsFailure: Bool { json?["success"]?.boolValue == false }

    /// `400 "createdBy is required"`
    var summary: String {
        guard status >= 300 || reportsFailure, !body.isEmpty else { return "\(status)" }
        let message = (json?["data"] ?? json?["message"] ?? json?["error"])?.text ?? text
        let flag = status < 300 ? " with success false and" : ""
        let masked = source.map { ExchangeMask($0.exchange).masked(message) } ?? SecretMask.masked(text: message)
        return "\(status)\(flag) \(PlainText.short(masked, 81))"
    }

    /// Decides a quirk by which pattern this response matches. `request` describes the request for the report.
    func decides(_ request: String, present: Pattern, absent: Pattern) -> Calibration.Result {
        .init(present: matches(present), absent: matches(absent), "\(request) returns \(summary)")
    }

    /// The `data` of a step that has to succeed before the probe means anything.
    @discardableResult
    func required(_ status: Int) throws -> JSON {
        guard !matches(Pattern(integerLiteral: status)) else { return data }
        let request = source.map { "\($0.exchange.method) \($0.exchange.path)" } ?? "a request"
        let found = self.status == status && !reportsFailure ? "an unexpected body" : summary
        throw Calibration.Result(
            isOutage ? .notProbed : .unrecognized, "a preparatory step failed: \(request) returns \(found)")
    }
}
