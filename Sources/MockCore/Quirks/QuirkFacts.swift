/// A quirk's row. The profiles, a test's verdict, the manual and `scheduler0-mock differences` all read it.
package struct QuirkFacts: Sendable {
    package enum Reproduction: Hashable, Sendable {
        /// This profile and the stricter ones have the quirk.
        case from(Profile)
        /// Only the quirk's own switch turns it on.
        case byName
        /// The mock does not imitate it, and only warns of it.
        case never
    }

    /// What it means for a test to meet the quirk. Strict mode fails on all but `silent`.
    package enum Verdict: Hashable, Sendable {
        case silent
        /// It warns only where the mock does not reproduce it.
        case warnsIfAbsent
        case warns
        /// It fails a test under this profile and the stricter ones, and warns under the others.
        case fails(from: Profile)
    }

    /// Rows of server-behaviour 13.2; empty for quirks that are described elsewhere.
    package let rows: [Int]
    /// The behaviour that the API documentation states or implies.
    package let documents: String
    /// The behaviour of the real server.
    package let server: String
    /// How to write a client that works with both.
    package let instead: String
    package let reproduced: Reproduction
    package let verdict: Verdict
    /// Whether it changes a job, a run or stored data, which makes it a likely cause of a failed test.
    package let changesRuns: Bool
    /// Whether the sweep's variant `real-server` switches it on. That is false if it would fail correct code.
    package let isSwept: Bool
    /// How the behaviour is known.
    package let evidence: QuirkEvidence

    /// - Parameter function: The function of `Examples/safe-jobs` that follows the advice.
    init(
        _ rows: [Int], _ documents: String, server: String, instead: String, avoidedBy function: String? = nil,
        reproduced: Reproduction = .from(.lenient), verdict: Verdict = .warnsIfAbsent, changesRuns: Bool = false,
        isSwept: Bool = true, evidence: QuirkEvidence = .observed
    ) {
        self.rows = rows
        self.documents = documents
        self.server = server
        self.instead = instead + (function.map { " `\($0)` in Examples/safe-jobs does that." } ?? "")
        self.reproduced = reproduced
        self.verdict = verdict
        self.changesRuns = changesRuns
        self.isSwept = isSwept
        self.evidence = evidence
    }

    package var isReported: Bool { verdict != .silent }

    /// The year of the oldest version known to have the quirk.
    package var since: String { evidence.oldestVersion }
}
