import CivilTime
import WireJSON

/// Builds a response's object field by field, writing unset values either as documented or as the real server does.
struct ObjectBuilder {
    private(set) var object = JSONObject()
    /// The real server writes year 1 for an unset date and omits empty values (server-behaviour 13.2, row 30).
    let zeroDates: Bool
    private let keepsOffsets: Bool

    init(_ quirks: Set<Quirk>, capacity: Int = 16) {
        zeroDates = quirks.contains(.zeroDates)
        keepsOffsets = quirks.contains(.datesKeepOffset)
        object.reserveCapacity(capacity)
    }

    var json: JSON { .object(object) }

    mutating func add(_ key: String, _ value: JSON) { object.append(key, value) }
    mutating func add(_ key: String, _ value: Int64) { object.append(key, .int(value)) }
    mutating func add(_ key: String, _ value: String) { object.append(key, .string(value)) }
    mutating func add(_ key: String, _ value: Bool) { object.append(key, .bool(value)) }
    mutating func add(_ key: String, _ value: Instant) { object.append(key, .string(value.rfc3339())) }

    mutating func add(_ key: String, orNull value: String?) { object.append(key, value.map(JSON.string) ?? .null) }
    mutating func add(_ key: String, orNull value: Int64?) { object.append(key, value.map(JSON.int) ?? .null) }

    /// An unset date is written as null, or as year 1 under `zero-dates`.
    mutating func add(_ key: String, orNull value: Instant?) {
        if let value { return add(key, value) }
        object.append(key, zeroDates ? .string(WrittenDate.unset) : .null)
    }

    /// Under `dates-keep-offset`, the date is written as `text` if there is one.
    mutating func add(_ key: String, orNull value: Instant?, as text: @autoclosure () -> String?) {
        if keepsOffsets, let text = text() { add(key, text) } else { add(key, orNull: value) }
    }

    /// An unset value is written as null. Under `zero-dates` it is omitted, like a nil pointer on the real server.
    mutating func add(_ key: String, ifSet value: Instant?) {
        if let value { add(key, value) } else if !zeroDates { object.append(key, .null) }
    }

    mutating func add(_ key: String, ifSet value: String?) {
        if let value { add(key, value) } else if !zeroDates { object.append(key, .null) }
    }

    /// Under `zero-dates` an empty value is omitted, as on the real server.
    mutating func add(_ key: String, ifFilled value: String) {
        if !(zeroDates && value.isEmpty) { add(key, value) }
    }

    mutating func add(_ key: String, ifFilled value: Int64) {
        if !(zeroDates && value == 0) { add(key, value) }
    }
}
