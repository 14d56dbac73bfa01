import CivilTime
import Scheduler0API
import Scheduler0MockUserInput
import WireJSON

/// Converts a value of a seed or state document to its stored form. An error names the value's JSON pointer.
struct StateReader {
    let file: String
    /// The time from which relative dates are counted.
    var now: Instant
    /// The zone of dates without an offset.
    var zone = Zone.utc

    func fail(_ pointer: String, _ reason: String) -> WorldError {
        .seed(file: file, pointer: pointer, reason: reason)
    }

    func unknown(_ key: String, in pointer: String, known: [String]) -> WorldError {
        let guess = Spelling.nearest(to: key, among: known).map { "did you mean \($0)?" }
        return fail(
            "\(pointer)/\(key)", "unknown field; " + (guess ?? "expected one of \(known.joined(separator: ", "))"))
    }

    func check(_ value: JSON?, at pointer: String, among known: [String]) throws {
        guard let word = value?.stringValue, !known.contains(word) else { return }
        throw fail(pointer, "\"\(word)\" is not one of \(known.joined(separator: ", "))")
    }

    /// Validates a value against a named schema of the control API.
    @discardableResult
    func check(_ value: JSON, at pointer: String, as schema: String) throws -> ControlValues {
        do throws(ControlError) { return try ControlDocument.builtIn.read(value, as: schema) } catch {
            throw fail(pointer, "\(error.error) (\(error.hint))")
        }
    }

    /// The real server writes Go's zero time for a date that is not set; `POST /jobs` also accepts an empty string.
    static func isNoDate(_ json: JSON) -> Bool {
        json.stringValue.map { $0.isEmpty || $0.hasPrefix("0001-01-01T00:00:00") } ?? false
    }

    func value(
        _ json: JSON?, _ column: StateTable.Column, pointer: String
    ) throws -> (any StoredValue)? {
        guard let json, !json.isNull else {
            guard let otherwise = column.otherwise else { throw fail(pointer, "\(column.key) is missing") }
            return fallback(otherwise)
        }
        // The pointer is computed lazily, because only an error message needs it.
        var place: String { "\(pointer)/\(column.key)" }
        if case .instant = column.kind, case .null? = column.otherwise, Self.isNoDate(json) { return nil }
        return try value(json, kind: column.kind, pointer: place)
    }

    private func fallback(_ value: StateTable.Default) -> (any StoredValue)? {
        switch value {
        case .null: nil
        case .now: now
        case .zero, .no: 0
        case .one: 1
        case .empty: ""
        case .emptyList: "[]"
        case .text(let text): text
        case .number(let number): number
        case .computed(let date): date(now)
        }
    }

    private func value(
        _ json: JSON, kind: StateTable.Kind, pointer: @autoclosure () -> String
    ) throws -> any StoredValue {
        switch kind {
        case .int(let range):
            guard let number = json.intValue else { throw fail(pointer(), "\(found(json)) is not a whole number") }
            guard range.contains(number) else {
                throw fail(pointer(), "\(number) is not a number from \(range.lowerBound) to \(range.upperBound)")
            }
            return number
        case .text: return try text(json, pointer())
        case .bool:
            guard let flag = json.boolValue else { throw fail(pointer(), "\(found(json)) is not true or false") }
            return flag
        case .instant: return try instant(json, pointer())
        case .texts:
            return JSON.array(try texts(json, pointer()).map(JSON.string)).text
        case .scopes:
            let words = try texts(json, pointer())
            for word in words where Scope(rawValue: word) == nil {
                throw fail(pointer(), "\"\(word)\" is not a scope; expected read, write, execute, admin")
            }
            return words.joined(separator: ",")
        case .json: return json.text
        }
    }

    private func text(_ json: JSON, _ pointer: @autoclosure () -> String) throws -> String {
        guard let text = json.stringValue else {
            throw fail(pointer(), "\(found(json)) is not a string; put it in quotes")
        }
        guard !text.utf8.contains(0) else { throw fail(pointer(), "may not contain the character U+0000") }
        return text
    }

    private func texts(_ json: JSON, _ pointer: @autoclosure () -> String) throws -> [String] {
        guard let elements = json.arrayValue else { throw fail(pointer(), "\(found(json)) is not a list of strings") }
        return try elements.enumerated().map { try text($1, "\(pointer())/\($0)") }
    }

    /// Reads a date, or a signed duration from now such as `+1h30m` or `-2d`.
    private func instant(_ json: JSON, _ pointer: @autoclosure () -> String) throws -> Instant {
        let text = try text(json, pointer())
        if let instant = Instant(input: text, in: zone), instant.isWritable { return instant }
        if let span = Self.relative(text), let instant = now.adding(span), instant.isWritable { return instant }
        throw fail(
            pointer(), "\"\(text)\" is neither a date (\(Instant.inputExamples)) nor a time from now such as +1h or -2d"
        )
    }

    private static func relative(_ text: String) -> Span? {
        guard let sign = text.first, sign == "+" || sign == "-" else { return nil }
        return Span(input: String(text.dropFirst())).map { sign == "-" ? -$0 : $0 }
    }

    private func found(_ json: JSON) -> String { String(json.text.prefix(60)) }
}
