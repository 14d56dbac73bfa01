/// A family of error types, by their names in Python, Go and JavaScript. A name without a module matches in any module.
struct ErrorTypes {
    /// The errors that code raises when its assumptions about its data are wrong.
    static let programming = ErrorTypes(
        misuse.names + [
            "LookupError", "KeyError", "IndexError", "ValueError", "JSONDecodeError", "UnicodeDecodeError",
            "UnicodeEncodeError", "StopIteration", "ZeroDivisionError", "runtime.Error",
        ])
    /// The errors that code raises when it misuses a name or a value.
    static let misuse = ErrorTypes(["AttributeError", "NameError", "UnboundLocalError", "TypeError", "ReferenceError"])
    /// The errors that Django, peewee and SQLAlchemy raise when a required record does not exist.
    static let missingRecord = ErrorTypes(["DoesNotExist", "NoResultFound"])
    /// These errors come from a lookup that found nothing, or from using its empty result.
    static let failedLookup = ErrorTypes(
        missingRecord.names + ["LookupError", "StopIteration", "AttributeError", "TypeError", "runtime.Error"])
    /// These database errors are caused by the data, so they are no sign of a conflict between threads.
    static let data = ErrorTypes(missingRecord.names + ["IntegrityError", "MultipleResultsFound"])
    static let assertion = ErrorTypes(["AssertionError"])

    private let names: [String]

    private init(_ names: [String]) { self.names = names }

    func contains(_ type: String) -> Bool { names.contains { type == $0 || type.hasSuffix(".\($0)") } }
}

extension RaisedError {
    private static let databaseModules = ["sqlite3", "sqlalchemy", "django.db", "psycopg", "peewee"]

    func isAmong(_ family: ErrorTypes) -> Bool { types.contains(where: family.contains) }

    /// Whether the language itself defines the error's type. JavaScript's types have no module.
    var hasBuiltInType: Bool {
        types.first.map { $0.hasPrefix("builtins.") || $0.hasPrefix("runtime.") || !$0.contains(".") } == true
    }

    /// Whether the error may come from a database connection or session that two threads share.
    package var mayBeThreadConflict: Bool {
        types.contains { Self.databaseModules.contains(where: $0.hasPrefix) } && !isAmong(.data)
    }
}
