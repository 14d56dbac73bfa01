import Scheduler0MockSecrets

/// Why a test or a webhook handler failed.
package struct TestFailure: Codable, Sendable {
    package enum Kind: String, Codable, Sendable {
        /// An assertion or exception in the test's own code.
        case test
        /// An exception from the application.
        case application
        /// A programming error while the application handled another exception.
        case errorHandler
        case timeout
        /// The swept command failed, and no test package reported the failure.
        case command
        /// A signal ended the command before its test had failed, as after a trap in Swift.
        case signal
    }

    /// The result of classifying an exception with `ErrorRule`.
    struct Diagnosis: Codable, Sendable {
        let rule: ErrorRule
        /// The lines of the application that led to the error.
        let lines: String?
        /// Whether the code looked for something that was not there.
        let isFailedLookup: Bool
    }

    let kind: Kind
    package private(set) var message: String
    /// The file and line at which the failure occurred.
    package let location: String?
    /// Whether it is a programming error in the application, such as a missing key.
    var isCrash: Bool?
    /// Whether a library rejected a value, as a date library does for 30 February.
    var isInvalidValue: Bool?
    /// Whether the package noticed the failure only afterwards, as with a soft assertion in Go. The test may then have
    /// failed at any time since its last control call.
    var isNoticedLate: Bool?
    var diagnosis: Diagnosis?

    package init(kind: Kind, message: String, location: String? = nil) {
        self.kind = kind
        self.message = message
        self.location = location
    }

    /// Reads either a `RaisedError` or a failure that has its `kind` already.
    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        if let kind = try fields.decodeIfPresent(Kind.self, forKey: .kind) {
            self.init(
                kind: kind, message: try fields.decode(String.self, forKey: .message),
                location: try fields.decodeIfPresent(String.self, forKey: .location))
            isCrash = try fields.decodeIfPresent(Bool.self, forKey: .isCrash)
            isInvalidValue = try fields.decodeIfPresent(Bool.self, forKey: .isInvalidValue)
            diagnosis = try fields.decodeIfPresent(Diagnosis.self, forKey: .diagnosis)
        } else {
            self.init(ofTest: try RaisedError(from: decoder))
        }
        isNoticedLate = try fields.decodeIfPresent(Bool.self, forKey: .isNoticedLate)
    }

    /// Masks the message, because it is the user's own text and ends up in reports that are shared.
    package var withoutSecrets: TestFailure {
        var failure = self
        failure.message = SecretWalk.masked(message)
        return failure
    }

    package var text: String { [location, message].compactMap(\.self).joined(separator: ": ") }
}
