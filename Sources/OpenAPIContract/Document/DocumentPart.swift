import WireJSON

/// A value inside a document, with its location.
struct DocumentPart {
    let json: JSON
    /// The JSON pointer to the value, without a leading `#`.
    let pointer: String
    /// The index (as in ``SchemaLocation``) and the URI of the document that contains the value.
    var text = (number: 0, uri: "")

    var location: SchemaLocation { SchemaLocation(document: text.number, pointer: pointer) }

    /// The location as messages show it, such as `#/paths/~1jobs`.
    var display: String { text.uri + "#" + pointer }

    subscript(key: String) -> DocumentPart? {
        json[key].map { DocumentPart(json: $0, pointer: JSONPointer.appending(key, to: pointer), text: text) }
    }

    /// An object's fields in order. This is empty for other values.
    var members: [(key: String, part: DocumentPart)] { members { _ in true } }

    /// The fields other than `x-…` extensions.
    var ownMembers: [(key: String, part: DocumentPart)] { members { !$0.hasPrefix("x-") } }

    private func members(where isWanted: (String) -> Bool) -> [(key: String, part: DocumentPart)] {
        guard case .object(let object) = json else { return [] }
        return object.members.compactMap { member in
            guard isWanted(member.key) else { return nil }
            let pointer = JSONPointer.appending(member.key, to: pointer)
            return (member.key, DocumentPart(json: member.value, pointer: pointer, text: text))
        }
    }

    /// An array's elements. This is empty for other values.
    var elements: [DocumentPart] {
        (json.arrayValue ?? []).enumerated().map { index, element in
            DocumentPart(json: element, pointer: "\(pointer)/\(index)", text: text)
        }
    }

    /// The `x-…` extension fields.
    var extensions: [String: JSON] {
        var result: [String: JSON] = [:]
        for member in json.objectValue?.members ?? [] where member.key.hasPrefix("x-") {
            result[member.key] = member.value
        }
        return result
    }
}
