/// Decides whether an error is a programming error. In every language, the first case that applies decides.
enum ErrorRule: String, CaseIterable, Codable, Sendable {
    case fromFake = "from-fake"
    case otherType = "other-type"
    case originUnknown = "origin-unknown"
    case raisedOnPurpose = "raised-on-purpose"
    case outsideApplication = "outside-application"
    case missingRecord = "missing-record"
    case librarySubclass = "library-subclass"
    case programmingError = "programming-error"

    init(_ error: RaisedError) { self = Self.allCases.first { $0.applies(to: error) } ?? .programmingError }

    private func applies(to error: RaisedError) -> Bool {
        switch self {
        case .fromFake: error.isFromFake
        case .otherType: !error.isAmong(.programming) && !error.isAmong(.missingRecord)
        case .originUnknown: error.origin == nil
        case .raisedOnPurpose: error.origin == .raise
        case .outsideApplication: error.stack.isEmpty
        case .missingRecord: error.isAmong(.missingRecord)
        case .librarySubclass: !error.hasBuiltInType
        case .programmingError: true
        }
    }

    var summary: String {
        switch self {
        case .fromFake: "The application called a mock or a function in a test file, and the error arose there."
        case .otherType: "Its type does not point to a mistake, as with a connection error or any error in Swift."
        case .originUnknown: "The test package could not tell whether the error was raised on purpose."
        case .raisedOnPurpose: "Your code raised it with `raise`, `throw` or `panic`."
        case .outsideApplication: "None of your code is in its stack."
        case .missingRecord: "An ORM did not find a record that the code took for granted."
        case .librarySubclass: "It is a library's subclass of a programming error, such as a validation error."
        case .programmingError: "It is a missing key, a nil pointer, a property of `undefined` or the like."
        }
    }

    /// Whether the error counts as a crash in a webhook handler. A library's validation error does not, because a
    /// handler may rely on it to reject a webhook.
    var isCrashOfHandler: Bool { self == .programmingError || self == .missingRecord }

    /// Whether the error counts as a crash in a function that the test called. A missing record does not, because a
    /// function may deliberately leave that error to its caller.
    var isCrashOfCall: Bool { self == .programmingError || self == .librarySubclass }
}
