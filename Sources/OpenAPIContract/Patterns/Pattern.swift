/// A compiled ECMA-262 regular expression. It only tests for a match anywhere in a string, as JSON Schema requires.
///
/// Matching does not backtrack, so its cost is proportional to the input's length times the pattern's, and no input can
/// make it hang. Back-references (`\1`) are therefore rejected as unsupported. It matches Unicode scalars, as with
/// ECMA-262's `u` flag.
struct Pattern: Sendable {
    let text: String
    private let program: PatternProgram

    /// Compiles a pattern. Throws if it is invalid or unsupported.
    init(_ text: String) throws(PatternError) {
        self.text = text
        var parser = PatternParser(text)
        let tree = try parser.parse()
        program = try PatternProgram(tree)
    }

    /// Whether any part of `subject` matches. Returns nil if the step limit is exceeded, as nested lookarounds can
    /// cause.
    func matches(_ subject: String) -> Bool? {
        var subject = subject
        return subject.withUTF8 { bytes in PatternMatcher.matches(program, anywhereIn: bytes) }
    }
}

/// Why a regular expression cannot be compiled.
struct PatternError: Error, Hashable, CustomStringConvertible {
    enum Reason: Hashable {
        case wrong(String)
        case unsupported(String)
    }

    let reason: Reason
    /// The position of the error in the pattern, counted in Unicode scalars.
    let offset: Int

    /// Whether the pattern is valid, but uses an unsupported feature.
    var isUnsupported: Bool { if case .unsupported = reason { true } else { false } }

    var description: String {
        switch reason {
        case .wrong(let what): "\(what) (at \(offset))"
        case .unsupported(let what): "\(what) not supported (at \(offset))"
        }
    }
}
