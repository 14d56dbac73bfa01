import OpenAPIContract
import WireJSON

/// What a request sent, sorted into what its operation reads and what it ignores.
package struct RequestInput: Sendable {
    /// The documented query parameters that were sent.
    var parameters: Set<String> = []
    /// The documented body fields that were sent, as pointers.
    var fields: Set<String> = []
    package internal(set) var ignored: [IgnoredInput] = []
}

/// The query parameters and body fields that one operation reads.
struct ExpectedInput: Sendable {
    /// At most this many ignored names are recorded, to bound the work for one request.
    private static let ignoredLimit = 100

    private let parameters: [String]
    /// Query names that are read without being parameters: API keys, and the fields of exploded objects.
    private let otherQueryNames: Set<String>
    private let body: SchemaOutline?
    private let takesBody: Bool
    /// Fields that the schema accepts and that have no effect (`x-ignored-fields`).
    private let ineffective: [String]
    /// Maps an object's pointer to the lower-case field names of the resource that it represents. Clients may send back
    /// a resource that they have read, so these fields are not reported as ignored.
    private var rowFields: [String: Set<String>] = [:]

    init(_ operation: Operation, in document: OpenAPIDocument) {
        let query = operation.parameters.filter { $0.location == .query }
        parameters = query.map(\.name)
        let keys = document.securitySchemes.values.filter { $0["in"] == "query" }.compactMap { $0["name"]?.stringValue }
        otherQueryNames = Set(keys + query.compactMap(\.schema).flatMap { SchemaOutline($0, depth: 1).fields.keys })
        body = operation.bodyOutline
        takesBody = operation.requestBody != nil
        ineffective = operation.extensions["x-ignored-fields"]?.arrayValue?.compactMap(\.stringValue) ?? []
        guard let top = body?.element ?? body else { return }
        rowFields[top.pointer] = Self.fieldsOfRow(at: operation.pathTemplate, document)
        // A nested object that is named after a schema is a resource too. For example, `job` is a Job.
        for (name, outline) in top.fields where outline.isComplete {
            guard let schema = document.schemas[name.prefix(1).uppercased() + name.dropFirst()] else { continue }
            rowFields[outline.pointer] = Set(SchemaOutline(schema, depth: 1).fields.keys.map { $0.lowercased() })
        }
    }

    /// The fields returned when the resource at `path` is read or created.
    private static func fieldsOfRow(at path: String, _ document: OpenAPIDocument) -> Set<String> {
        func collection(_ path: String) -> Substring {
            path.hasSuffix("}") ? path[..<(path.lastIndex(of: "/") ?? path.endIndex)] : path[...]
        }
        let own = collection(path)
        let related = document.operations.filter { collection($0.pathTemplate) == own }
        let readers = related.filter { $0.method == "GET" }
        guard let reader = readers.first(where: { $0.pathTemplate.hasSuffix("}") }) ?? readers.first else { return [] }
        let responses = [reader.response(for: 200), related.first { $0.method == "POST" }?.response(for: 201)]
        var names: Set<String> = []
        for schema in responses.compactMap({ $0?.content.first?.schema }) {
            let whole = SchemaOutline(schema, depth: 2)
            let row = whole.fields["data"].flatMap { $0.fields.isEmpty ? nil : $0 } ?? whole
            names.formUnion(row.fields.keys.map { $0.lowercased() })
        }
        // The official Python SDK sends `date_created` back as `dateCreated`.
        return names.union(names.map { name in name.filter { $0 != "_" } })
    }

    func sort(query: [RecordedExchange.Field], body json: JSON?) -> RequestInput {
        var input = RequestInput()
        for item in query {
            if let known = parameters.first(where: {
                $0 == item.name || $0 == item.deepObjectName(among: otherQueryNames)
            }) {
                input.parameters.insert(known)
            } else if !otherQueryNames.contains(item.name) {
                Self.ignore(item.name, in: nil, known: parameters, &input)
            }
        }
        if let json, let body {
            sort(json, body, into: &input)
        } else if !takesBody {
            for name in json?.objectValue?.keys ?? [] { Self.ignore(name, in: "", known: [], &input) }
        }
        return input
    }

    private func sort(_ value: JSON, _ outline: SchemaOutline, into input: inout RequestInput) {
        if let element = outline.element {
            for each in value.arrayValue ?? [] { sort(each, element, into: &input) }
        }
        guard !outline.fields.isEmpty, let object = value.objectValue else { return }
        for (name, value) in object {
            // Go's JSON decoder matches field names without regard to case.
            let field = outline.fields[name] ?? outline.fields.first { $0.key.lowercased() == name.lowercased() }?.value
            if let field {
                guard !value.isNull else { continue }
                input.fields.insert(field.pointer)
                if ineffective.contains(field.pointer) { Self.ignore(name, in: outline.pointer, known: [], &input) }
                sort(value, field, into: &input)
            } else if outline.isComplete, rowFields[outline.pointer]?.contains(name.lowercased()) != true {
                Self.ignore(name, in: outline.pointer, known: outline.fields.keys.sorted(), &input)
            }
        }
    }

    private static func ignore(
        _ name: String, in parent: String?, known: @autoclosure () -> [String], _ input: inout RequestInput
    ) {
        let name = PlainText.short(name, 100)
        guard input.ignored.count < ignoredLimit,
            !input.ignored.contains(where: { $0.name == name && $0.parent == parent })
        else { return }
        input.ignored.append(IgnoredInput(name, parent: parent, known: known()))
    }
}

extension RecordedExchange.Field {
    /// `filter` for the query name `filter[state]`, when `state` is one of `fields`.
    fileprivate func deepObjectName(among fields: Set<String>) -> String? {
        guard name.hasSuffix("]") else { return nil }
        let parts = name.split { $0 == "[" || $0 == "]" }.map(String.init)
        return parts.count > 1 && fields.contains(parts[1]) ? parts[0] : nil
    }
}

extension Operation {
    /// The fields of its JSON request body.
    var bodyOutline: SchemaOutline? {
        requestBody?.content.first { $0.name.isJSON }?.schema.map { SchemaOutline($0) }
    }
}
