import WireJSON

/// The location of a schema: one of the loaded documents, and a JSON pointer into it.
struct SchemaLocation: Hashable, Sendable {
    /// The document's index. The root document is 0, and the others are external resources.
    let document: Int
    let pointer: String

    func appending(_ token: String) -> SchemaLocation {
        SchemaLocation(document: document, pointer: JSONPointer.appending(token, to: pointer))
    }

    /// This location and its ancestors, innermost first.
    var enclosing: [SchemaLocation] {
        var result = [self]
        var pointer = Substring(pointer)
        while let slash = pointer.lastIndex(of: "/") {
            pointer = pointer[..<slash]
            result.append(SchemaLocation(document: document, pointer: String(pointer)))
        }
        return result
    }
}
