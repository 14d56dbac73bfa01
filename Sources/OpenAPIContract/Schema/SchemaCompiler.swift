import WireJSON

/// Compiles schemas into a table of nodes.
///
/// A schema gets its index when it is first requested, and is compiled later, so recursive and forward references need
/// no special handling. Unsupported parts are collected in `findings`, and errors in `problems`.
final class SchemaCompiler {
    let dialect: Dialect
    /// Whether `format` is validated. Otherwise it is only an annotation.
    let assertsFormats: Bool
    private(set) var resources: SchemaResources
    private let files: ReferencedFiles?
    private(set) var findings: [DocumentFinding] = []
    private(set) var problems: [DocumentError.Problem] = []
    private var indexByLocation: [SchemaLocation: Int] = [:]
    /// Caches the targets of references that resolve in the same way from every location.
    private var indexByReference: [String: Int] = [:]
    /// The source of each schema, by index. A nil entry is the schema that rejects every value.
    private var sources: [(location: SchemaLocation, json: JSON)?] = []
    /// The nodes by index. A schema that has not been needed yet has the placeholder `uncompiled`.
    private var nodes: [SchemaNode] = []
    /// The indices of the schemas that compilation has reached, in order of discovery.
    private var reached: [Int] = []
    private var neverIndex: Int?
    private var isCompiling = false

    private static let uncompiled = SchemaNode(rules: SchemaRules(always: false), pointer: "#", resource: 0)

    init(
        dialect: Dialect, assertsFormats: Bool, document: JSON, uri: String, others: [String: JSON],
        files: ReferencedFiles? = nil
    ) {
        self.files = files
        self.dialect = dialect
        self.assertsFormats = assertsFormats
        resources = SchemaResources()
        resources.addDocument(document, uri: uri)
        for (uri, json) in others.sorted(by: { $0.key < $1.key }) { resources.addDocument(json, uri: uri) }
    }

    /// Registers the schema `json` at `location` if it is new, and returns its index.
    func schema(at location: SchemaLocation, _ json: JSON) -> Int {
        if let index = indexByLocation[location] { return reach(index) }
        indexByLocation[location] = sources.count
        if isCompiling, dialect == .jsonSchema202012 { resources.scan(location) }
        return add((location, json))
    }

    /// Returns the index of a schema that rejects every value, for dialects that lack the schema `false`.
    func neverSchema() -> Int {
        let index = neverIndex ?? add(nil)
        neverIndex = index
        return index
    }

    private func add(_ source: (location: SchemaLocation, json: JSON)?) -> Int {
        sources.append(source)
        nodes.append(Self.uncompiled)
        return reach(sources.count - 1)
    }

    private func reach(_ index: Int) -> Int {
        if isCompiling { reached.append(index) }
        return index
    }

    /// Compiles every registered schema and all that they refer to. After this, `findings` and `problems` are complete.
    func finish() {
        compile(from: Array(sources.indices))
        for pointer in SchemaCycles(nodes: nodes).pointers {
            problem(pointer, "this schema refers to itself in an endless loop")
        }
    }

    /// Compiles the schema at `index` and all that it refers to, if necessary, and returns the whole table.
    func nodes(from index: Int) -> [SchemaNode] {
        if nodes[index] === Self.uncompiled { compile(from: [index]) }
        return nodes
    }

    private func compile(from starts: [Int]) {
        if !isCompiling, dialect == .jsonSchema202012, resources.hasIdentifiers {
            for document in resources.documents.indices.dropFirst() {
                resources.scan(SchemaLocation(document: document, pointer: ""))
            }
            for case let source? in sources { resources.scan(source.location) }
        }
        isCompiling = true
        reached = starts
        var compiled: [Int] = []
        while !reached.isEmpty {
            for index in exchange(&reached, with: []) where nodes[index] === Self.uncompiled {
                nodes[index] = compile(sources[index])
                compiled.append(index)
            }
        }
        for index in compiled { nodes[index] = nodes[index].linked(in: nodes) }
    }

    private func compile(_ source: (location: SchemaLocation, json: JSON)?) -> SchemaNode {
        guard let (location, json) = source else {
            return SchemaNode(rules: SchemaRules(always: false), pointer: "#", resource: 0)
        }
        let resource = resources.number(ofResource: resources.baseURI(of: location))
        var draft = SchemaDraft(compiler: self, location: location)
        switch json {
        case .bool(let always) where dialect == .jsonSchema202012: draft.rules.always = always
        case .object(let members): draft.read(members)
        case .string where location.pointer.hasSuffix("/$ref"): refuseReference(at: resources.display(location))
        case .null, .bool, .int, .double, .bigNumber, .string, .array:
            problem(resources.display(location), "a schema must be an object, not \(json.shortDescription)")
        }
        return SchemaNode(rules: draft.rules, pointer: resources.display(location), resource: resource)
    }

    /// Returns the index of the reference's target. Reports a reference that cannot be resolved, and returns nil for
    /// it.
    func schema(referredToBy reference: String, at location: SchemaLocation, keyword: String) -> Int? {
        let isIndependent = location.document == 0 && !resources.hasIdentifiers
        if isIndependent, let index = indexByReference[reference] { return index }
        switch resolve(reference, from: location) {
        case .found(let target, let json):
            let index = schema(at: target, json)
            if isIndependent { indexByReference[reference] = index }
            return index
        case .dangling:
            problem(resources.display(location.appending(keyword)), "\(keyword) \"\(reference)\" cannot be resolved")
        case .external(let uri):
            notGiven(uri.isEmpty ? reference : uri, at: resources.display(location.appending(keyword)))
        }
        return nil
    }

    /// Resolves a reference, and loads its file if necessary. Files are not loaded in advance, because a field named
    /// `$ref` may be mere data in an example.
    func resolve(_ reference: String, from location: SchemaLocation) -> SchemaResources.Target {
        let target = resources.resolve(reference, from: location)
        guard case .external(let uri) = target, let file = files?.file(at: uri) else { return target }
        if let root = resources.addFile(file.json, uri: file.uri, alias: uri), dialect == .jsonSchema202012 {
            resources.scan(root)
        }
        return resources.resolve(reference, from: location)
    }

    /// The indices of all schemas with the `$dynamicAnchor` `name`, by resource.
    func schemas(dynamicallyAnchoredAs name: String) -> [Int: Int] {
        var result: [Int: Int] = [:]
        for anchor in resources.dynamicAnchors[name] ?? [] {
            result[resources.number(ofResource: anchor.uri)] = schema(at: anchor.location, anchor.json)
        }
        return result
    }

    func finding(_ kind: DocumentFinding.Kind, _ pointer: String, _ message: String) {
        findings.append(DocumentFinding(kind: kind, pointer: pointer, message: message))
    }

    /// Reports a reference to an external document that was not provided.
    func notGiven(_ uri: String, at pointer: String) {
        if let failure = files?.failures[uri] { return problem(pointer, failure) }
        finding(.externalReference, pointer, "refers to \(uri), which was not given: nothing is checked here")
    }

    static let misplacedReference =
        "OpenAPI allows no $ref here; give each entry a $ref of its own, or bundle the files into one"

    /// Reports a `$ref` that replaces a whole array or map. This error is listed first, because it also breaks the
    /// references to the entries.
    func refuseReference(at pointer: String) {
        problems.insert(DocumentError.Problem(pointer: pointer, message: Self.misplacedReference), at: 0)
    }

    func problem(_ pointer: String, _ message: String) {
        problems.append(DocumentError.Problem(pointer: pointer, message: message))
    }
}
