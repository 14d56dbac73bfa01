import UserInput

/// One run of a test, with or without a variant.
package struct TestRun: Codable, Sendable {
    /// The ID of the variant; empty for a plain run.
    package let variant: String
    package let worlds: [Trace]
    /// Nil when the test passed.
    package let failure: TestFailure?
    /// Nil when the front end has not watched them, or cannot.
    var steps: [TestStep]?
    /// Whether two threads of the application got in each other's way in something that only the test shares.
    var hasThreadConflict: Bool?
    /// Whether the world has the quirks of the user's own server already.
    package var hasProfileFile: Bool?
    /// Whether nothing shows where this test ends and the command's next one begins.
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
    /// The same for the same call in each run.
    let key: String
    /// How many API calls the application had made when it returned.
    let calls: Int
    /// Whether it ended with an exception.
    var raised: Bool?
    /// Whether a subprocess ended with an uncaught programming error.
    var crashed: Bool?
    /// Of an HTTP response.
    var status: Int?
    var exitCode: Int?
    /// The result, or its fields, as far as they can tell success from failure: booleans, null, single words.
    var flags: [String: String]?
    /// Checksums of the words in a returned message or page, and of where a response redirects to.
    var words: Set<Int>?
    /// Whether it is a call of the control API, not of the application.
    var isControl: Bool?
}

/// Why a test or a webhook handler failed, as far as the front end can see.
package struct TestFailure: Codable, Sendable {
    package enum Kind: String, Codable, Sendable {
        /// An assertion or exception in the test's own code.
        case test
        /// An exception from the application.
        case application
        /// A programming error while the application handled another exception.
        case errorHandler
        case timeout
        /// A command failed, and its test has not said how.
        case command
        /// A signal ended the command before its test had failed, as after a trap in Swift.
        case signal
    }

    let kind: Kind
    package private(set) var message: String
    /// The file and line.
    package let location: String?
    /// Whether it is a programming error, such as a missing key, that no `raise` of the application made.
    var isCrash: Bool?
    /// Whether a library refused a value, as a calendar does for 30 February.
    var isInvalidValue: Bool?
    /// Whether it may have happened at any time since the test's last call, as a soft assertion in Go may.
    var isNoticedLate: Bool?

    package init(kind: Kind, message: String, location: String? = nil) {
        self.kind = kind
        self.message = message
        self.location = location
    }

    /// The message is the user's own text, and a result ends up in reports that are shared.
    package var withoutSecrets: TestFailure {
        var failure = self
        failure.message = SecretWalk.masked(message)
        return failure
    }
}
