import UserInput
import WireJSON

/// What a seed or a state says. A long one is read row by row: it never stands in memory as a whole.
enum StateSource {
    case json(JSONObject)
    case text(InputText, members: [(key: String, value: Range<Int>)])

    /// nil when the text is no object.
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

    /// The members of these names, whole.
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

    /// Calls `each` with every row of a list, if there is one of that name; false when it is no list.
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
