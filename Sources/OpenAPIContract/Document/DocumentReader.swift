import WireJSON

/// Parses the OpenAPI objects of a document, and collects its errors and unsupported parts.
final class DocumentReader {
    let root: DocumentPart
    let compiler: SchemaCompiler
    let table: SchemaTable
    /// Caches the targets of the root document's references.
    private var partByReference: [String: DocumentPart] = [:]
    /// These caches, keyed by pointer, ensure that a shared part is parsed and its problems are reported only once.
    var readParameters: [String: Parameter] = [:]
    var readResponses: [String: (headers: [Parameter], content: [MediaType])] = [:]
    var readRequestBodies: [String: RequestBody] = [:]

    /// A longer chain of references is treated as a cycle.
    private static let maximumHops = 32

    init(_ json: JSON, dialect: Dialect, resources: [String: JSON], files: ReferencedFiles?) {
        root = DocumentPart(json: json, pointer: "")
        compiler = SchemaCompiler(
            dialect: dialect, assertsFormats: true, document: json, uri: "", others: resources, files: files)
        table = SchemaTable(compiler)
    }

    func problem(_ part: DocumentPart, _ message: String) { compiler.problem(part.display, message) }

    func finding(_ kind: DocumentFinding.Kind, _ part: DocumentPart, _ message: String) {
        compiler.finding(kind, part.display, message)
    }

    /// Reports the fields of `part` that are not in `fields`, or that the validator does not check.
    func checkFields(of part: DocumentPart, _ fields: Set<String>) {
        for key in part.json.objectValue?.keys ?? [] where !key.hasPrefix("x-") {
            if !fields.contains(key), let member = part[key] {
                finding(.unknownField, member, "\(key) is not a known field here: ignored")
            } else if let reason = DocumentFields.unchecked[key], let member = part[key] {
                // A webhook can name the tool that checks it, as those of this package's document do.
                let entries = member.json.objectValue?.members ?? []
                if key == "webhooks", entries.allSatisfy({ $0.value["x-checked-by"] != nil }) { continue }
                finding(.uncheckedField, member, "\(key): \(reason)")
            }
        }
    }

    /// Resolves `$ref`. Reports a reference that cannot be resolved, and returns nil for it.
    func resolved(_ part: DocumentPart) -> DocumentPart? {
        var part = part
        for _ in 0..<Self.maximumHops {
            let isInRoot = part.text.number == 0
            if isInRoot, let known = part.json["$ref"]?.stringValue.flatMap({ partByReference[$0] }) {
                part = known
                continue
            }
            guard let reference = part["$ref"] else { return part }
            guard let text = reference.json.stringValue else {
                problem(reference, "$ref must be a string, not \(reference.json.shortDescription)")
                return nil
            }
            switch compiler.resolve(text, from: part.location) {
            case .found(let place, let json):
                let uri = compiler.resources.documentURIs[place.document]
                part = DocumentPart(json: json, pointer: place.pointer, text: (place.document, uri))
                if isInRoot { partByReference[text] = part }
            case .dangling:
                problem(reference, "$ref \"\(text)\" cannot be resolved")
                return nil
            case .external(let uri):
                compiler.notGiven(uri, at: reference.display)
                return nil
            }
        }
        problem(part, "circular references")
        return nil
    }

    func schema(at part: DocumentPart) -> Schema {
        Schema(table: table, index: compiler.schema(at: part.location, part.json))
    }

    /// Returns the string field `key`, or nil if it is absent. A value of another type is reported and ignored.
    func text(_ part: DocumentPart, _ key: String) -> String? {
        guard let json = part.json[key] else { return nil }
        if case .string(let text) = json { return text }
        if let field = part[key] {
            finding(.malformedField, field, "\(key) must be a string, not \(json.shortDescription): ignored")
        }
        return nil
    }

    /// Returns the Boolean field `key`, or `standard` if it is absent. A value of another type is reported and ignored.
    func flag(_ part: DocumentPart, _ key: String, standard: Bool = false) -> Bool {
        guard let json = part.json[key] else { return standard }
        if case .bool(let flag) = json { return flag }
        if let field = part[key] {
            finding(.malformedField, field, "\(key) must be true or false, not \(json.shortDescription): ignored")
        }
        return standard
    }

    /// Returns the strings in an array, and reports elements of other types.
    func texts(_ part: DocumentPart?) -> [String] {
        (part?.elements ?? []).compactMap { element in
            if case .string(let text) = element.json { return text }
            finding(.malformedField, element, "must be a string, not \(element.json.shortDescription): ignored")
            return nil
        }
    }

    /// Returns whether `part` is an object, and reports an error if it is not.
    func isObject(_ part: DocumentPart, _ what: String) -> Bool {
        if part.json.objectValue != nil { return true }
        if part.pointer.hasSuffix("/$ref") {
            compiler.refuseReference(at: part.display)
        } else {
            problem(part, "\(what) must be an object, not \(part.json.shortDescription)")
        }
        return false
    }
}
