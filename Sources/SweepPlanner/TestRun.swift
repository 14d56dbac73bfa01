/// One run of a test, with or without a variant.
package struct TestRun: Codable, Sendable {
    /// The ID of the variant; empty for a plain run.
    package let variant: String
    package let worlds: [Trace]
    /// Nil when the test passed.
    package let failure: TestFailure?

    package init(variant: String, worlds: [Trace], failure: TestFailure?) {
        self.variant = variant
        self.worlds = worlds
        self.failure = failure
    }

    var trace: Trace { Trace(merging: worlds) }
}

/// Why a test failed, as far as the front end can see.
package struct TestFailure: Codable, Sendable {
    package enum Kind: String, Codable, Sendable {
        /// An assertion or exception in the test's own code.
        case test
        /// An exception from the application.
        case application
        /// A programming error while the application handled another exception.
        case errorHandler
        case timeout
        /// A command ended with an exit code other than 0. Only its output is known.
        case command
    }

    let kind: Kind
    package let message: String
    /// The file and line.
    let location: String?
    /// The exceptions that led to this one.
    let causes: [String]
    /// Whether a command's test runner reported an error that is not a failed assertion.
    var isException: Bool?

    package init(kind: Kind, message: String, location: String? = nil, causes: [String] = []) {
        self.kind = kind
        self.message = message
        self.location = location
        self.causes = causes
    }

    /// What HTTP clients of common languages say when a connection breaks or the service is unavailable.
    private static let transportErrors = [
        "502", "503", "unavailable", "bad gateway", "connection reset", "connection aborted", "connectionerror",
        "connectionreseterror", "remotedisconnected", "readerror", "econnreset", "fetch failed", "socket hang up",
        "empty reply", "socketexception",
    ]

    /// Whether the failure quotes the kind of error that a request fault produces.
    var namesTransportError: Bool {
        let words = ([message] + causes).flatMap { $0.lowercased().split { !$0.isLetter && !$0.isNumber } }
        let text = " \(words.joined(separator: " ")) "
        return Self.transportErrors.contains { text.contains(" \($0) ") }
    }
}
