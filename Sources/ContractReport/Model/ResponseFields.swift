import Scheduler0MockUserInput
import WireJSON

/// Lists the response fields that an OpenAPI document's schemas declare.
///
/// A compiled schema tells whether a value is valid, not which fields it may have, so this reads the document's JSON.
final class ResponseFields {
    /// Fields deeper than this are not counted, because a recursive schema has infinitely many.
    private static let maximumDepth = 12
    /// References are followed until a response has this many subschemas. The number of paths through schemas that
    /// refer to each other grows exponentially.
    private static let maximumSubschemas = 1_000

    private let source: JSON
    private var targets: [String: JSON] = [:]
    private var fieldsBySchema: [JSON: Set<String>] = [:]

    init(source: JSON) { self.source = source }

    /// Returns the fields, as JSON pointers, of the response at `pointer`, such as `#/paths/~1jobs/get/responses/200`.
    func fields(ofResponseAt pointer: String) -> Set<String> {
        guard let content = resolved(value(at: pointer))?["content"]?.objectValue,
            let schema = content.first(where: { $0.key.contains("json") })?.value["schema"]
        else { return [] }
        let found = fieldsBySchema[schema] ?? fields(of: schema)
        fieldsBySchema[schema] = found
        return found
    }

    /// Walks the schema breadth first, so that the limit omits only the deepest fields.
    private func fields(of root: JSON) -> Set<String> {
        var found: Set<String> = []
        var queue = [(schema: root, place: "", depth: 0, followed: [String]())]
        var next = 0
        while next < queue.count {
            let (schema, place, depth, followed) = queue[next]
            next += 1
            guard depth < Self.maximumDepth else { continue }
            if let reference = schema["$ref"]?.stringValue {
                // A recursive reference is not followed, because its fields have already been listed.
                guard queue.count < Self.maximumSubschemas, !followed.contains(reference),
                    let target = targets[reference] ?? value(at: reference)
                else { continue }
                targets[reference] = target
                queue.insert((target, place, depth, followed + [reference]), at: next)
            }
            for member in schema["properties"]?.objectValue ?? [:] {
                let inner = JSONPointer.appending(member.key, to: place)
                found.insert(inner)
                queue.append((member.value, inner, depth + 1, followed))
            }
            for key in ["items", "additionalProperties"] {
                if let inner = schema[key] { queue.append((inner, place + "/*", depth + 1, followed)) }
            }
            for key in ["allOf", "anyOf", "oneOf"] {
                for part in schema[key]?.arrayValue ?? [] { queue.append((part, place, depth, followed)) }
            }
        }
        return found
    }

    /// Returns the pointers in `fields` that are present in `body`.
    static func members(of body: JSON, among fields: Set<String>) -> Set<String> {
        var found: Set<String> = []
        collect(body, at: "", among: fields, depth: 0, into: &found)
        return found
    }

    private static func collect(
        _ value: JSON, at place: String, among fields: Set<String>, depth: Int, into found: inout Set<String>
    ) {
        guard depth < maximumDepth else { return }
        switch value {
        case .object(let object):
            for member in object {
                let named = JSONPointer.appending(member.key, to: place)
                let isField = fields.contains(named)
                if isField { found.insert(named) }
                collect(member.value, at: isField ? named : place + "/*", among: fields, depth: depth + 1, into: &found)
            }
        case .array(let elements):
            // Elements are usually alike, so a sample is enough. A few are read in case they differ.
            for element in elements.prefix(8) {
                collect(element, at: place + "/*", among: fields, depth: depth + 1, into: &found)
            }
        case .null, .bool, .int, .double, .bigNumber, .string: break
        }
    }

    private func resolved(_ value: JSON?) -> JSON? {
        var value = value
        for _ in 0..<8 {
            guard let reference = value?["$ref"]?.stringValue else { return value }
            value = self.value(at: reference)
        }
        return nil
    }

    /// The value at a pointer within the document, `#/a/b`.
    private func value(at pointer: String) -> JSON? {
        guard pointer.hasPrefix("#") else { return nil }
        return JSONPointer.value(at: String(pointer.dropFirst()), in: source)
    }
}
