public import WireJSON

/// A compiled schema.
public struct Schema: Sendable {
    let table: SchemaTable
    let index: Int
    /// The parts of a standalone schema that the validator skips. For a schema in an OpenAPI document this is empty,
    /// and the document lists them.
    public let findings: [DocumentFinding]

    init(table: SchemaTable, index: Int) {
        self.table = table
        self.index = index
        findings = []
    }

    /// Compiles a standalone schema.
    ///
    /// `uri` is the base for relative references, and `resources` has the external documents that it refers to, by URI.
    /// `format` is validated only if `assertsFormats` is true. Throws if `json` is not a schema or has a dangling
    /// reference.
    public init(
        _ json: JSON, dialect: Dialect = .jsonSchema202012, uri: String = "", resources: [String: JSON] = [:],
        assertsFormats: Bool = true
    ) throws(DocumentError) {
        let compiler = SchemaCompiler(
            dialect: dialect, assertsFormats: assertsFormats, document: json, uri: uri, others: resources)
        index = compiler.schema(at: SchemaLocation(document: 0, pointer: ""), json)
        table = SchemaTable(compiler)
        compiler.finish()
        findings = compiler.findings
        guard compiler.problems.isEmpty else { throw DocumentError(problems: compiler.problems) }
    }

    var nodes: [SchemaNode] { table.nodes(from: index) }

    /// The schema's location in the document, such as `#/components/schemas/Job`.
    public var pointer: String { nodes[index].pointer }

    /// Whether `value` is valid against the schema.
    public func isValid(_ value: JSON) -> Bool {
        var evaluator = SchemaEvaluator(nodes: nodes, direction: .none)
        return evaluator.verdict(on: value, index) == .valid
    }

    /// Returns all violations of the schema by `value`. A valid value takes a fast path.
    public func validate(_ value: JSON) -> [Violation] {
        validate(value, location: .value, direction: .none)
    }

    func validate(
        _ value: JSON, location: Violation.Location, direction: Direction,
        maximumSteps: Int = SchemaEvaluator.maximumSteps
    ) -> [Violation] {
        var plain = SchemaEvaluator(nodes: nodes, direction: direction, maximumSteps: maximumSteps)
        let verdict = plain.verdict(on: value, index)
        if verdict == .valid { return [] }
        let explaining = SchemaEvaluator(
            nodes: nodes, direction: direction, explaining: location, maximumSteps: maximumSteps)
        return verdict == .exhausted
            ? explaining.exhaustion(of: value, index) : explaining.violations(of: value, index)
    }
}

/// Whether a value is in a request or a response, which matters for `readOnly` and `writeOnly`.
enum Direction: Sendable {
    case request
    case response
    case none
}
