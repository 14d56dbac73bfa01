/// One run of a test, with or without a variant.
package struct TestRun: Codable, Sendable {
    /// The ID of the variant; empty for a plain run.
    package let variant: String
    package let worlds: [Trace]
    /// The test's first failure, or nil if it passed.
    package let failure: TestFailure?
    /// The test's calls into the application. Only the pytest plugin watches them, and only if it is asked to.
    var steps: [TestStep]?
    /// Whether a profile file has already given the world the quirks of the user's own server.
    package var hasProfileFile: Bool?
    /// Whether the trace may include calls of the command's next test, because nothing marks the end of this one.
    package var mayShareWorld: Bool?

    package init(variant: String, worlds: [Trace], failure: TestFailure?) {
        self.variant = variant
        self.worlds = worlds
        self.failure = failure
    }

    var trace: Trace { Trace(merging: worlds) }

    var hasTimedOut: Bool { failure?.kind == .timeout }
    var isOnNeutralDate: Bool { variant.hasPrefix(CalendarEvent.neutral.rawValue) }

    /// Whether the test, or the sweep's own check, has failed.
    var hasFailed: Bool { failure != nil || worlds.contains { $0.violation != nil } }
}

/// One call that a test makes into the application, and what came back.
struct TestStep: Codable, Sendable {
    /// Identifies the call across runs.
    let key: String
    /// The number of API calls that the application had made when this step returned.
    let calls: Int
    /// Whether it ended with an exception.
    var raised: Bool?
    /// The type of the exception that ended a subprocess, as Python printed it.
    var uncaught: String?
    /// The status, if the call returned an HTTP response.
    var status: Int?
    var exitCode: Int?
    /// The result and each of its fields, reduced to a word that may tell success from failure, such as `False`.
    var flags: [String: String]?
    /// Checksums of the words in a returned message or page, and of where a response redirects to.
    var words: Set<Int>?
    /// Whether it is a call of the control API, not of the application.
    var isControl: Bool?
}
