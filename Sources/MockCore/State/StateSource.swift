import Scheduler0MockUserInput
import WireJSON

/// The contents of a seed or state document. JSON text is parsed row by row, so that a large one needs little memory.
enum StateSource {
    case json(JSONObject)
    case text(InputText, members: [(key: String, value: Range<Int>)])

    /// Returns nil if the top-level value is not an object.
    init?(text: InputText, warn: (String) -> Void = { _ in }) throws {
        if !text.isYAML, let members = try text.fields(in: text.whole) {
            self = .text(text, members: members)
        } else if let object = try text.json(warn: warn).objectValue {
            self = .json(object)
        } else {
            return nil
        }
    }

    /// Whether the field is present and not null.
    func has(_ name: String) -> Bool {
        switch self {
        case .json(let object): object[name]?.isNull == false
        case .text(let text, let members):
            members.contains { key, place in
                key == name
                    && (text.bytes[place.lowerBound] != UInt8(ascii: "n")
                        || (try? text.value(in: place))?.isNull != true)
            }
        }
    }

    var keys: [String] {
        switch self {
        case .json(let object): object.keys.map(\.self)
        case .text(_, let members): members.map(\.key)
        }
    }

    /// Returns an object with at least the named top-level fields, fully parsed. Null fields are left out.
    func members(_ names: [String]) throws -> JSONObject {
        switch self {
        case .json(let object): return JSONObject(object.filter { !$0.value.isNull })
        case .text(let text, let members):
            var object = JSONObject()
            for (key, place) in members where names.contains(key) && has(key) {
                object[key] = try text.value(in: place)
            }
            return object
        }
    }

    /// Calls `each` with every row of the named list. Returns false if the field is present but is not a list.
    func rows(of name: String, _ each: (Int, JSON) throws -> Void) throws -> Bool {
        guard has(name) else { return true }
        switch self {
        case .json(let object):
            guard let list = object[name] else { return true }
            guard let rows = list.arrayValue else { return false }
            for (index, row) in rows.enumerated() { try each(index, row) }
            return true
        case .text(let text, let members):
            guard let place = members.first(where: { $0.key == name })?.value else { return true }
            var index = 0
            return try JSONSkimmer.elements(of: text.bytes, in: place) { place in
                try each(index, text.value(in: place))
                index += 1
            }
        }
    }
}
