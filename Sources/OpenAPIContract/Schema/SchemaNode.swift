import WireJSON

/// One compiled schema. It refers to subschemas by their index in the table, which allows recursive schemas.
final class SchemaNode: Sendable {
    let rules: SchemaRules
    /// The schema's location, such as `#/components/schemas/Job`.
    let pointer: String
    /// The schema resource (`$id`) it belongs to; 0 for the document.
    let resource: Int
    /// The index of the target, if this schema consists only of a `$ref` within the same resource.
    let alias: Int?
    let plainValues: PlainValues

    init(rules: SchemaRules, pointer: String, resource: Int, alias: Int? = nil) {
        self.rules = rules
        self.pointer = pointer
        self.resource = resource
        self.alias = alias
        plainValues = PlainValues(rules)
    }

    /// If this node is only a `$ref`, returns a copy with `alias` set and with the target's `readOnly` and `writeOnly`.
    /// The target must already be compiled.
    func linked(in nodes: [SchemaNode]) -> SchemaNode {
        guard let target = rules.onlyReference else { return self }
        var rules = rules
        var node = nodes[target]
        // The loop is bounded because references may form a cycle, which is reported elsewhere.
        for _ in 0..<64 {
            rules.isReadOnly = rules.isReadOnly || node.rules.isReadOnly
            rules.isWriteOnly = rules.isWriteOnly || node.rules.isWriteOnly
            guard let next = node.rules.onlyReference else { break }
            node = nodes[next]
        }
        let alias = nodes[target].resource == resource ? target : nil
        return SchemaNode(rules: rules, pointer: pointer, resource: resource, alias: alias)
    }
}

/// A schema's constraints, grouped by the type of value to which they apply.
struct SchemaRules: Sendable {
    /// The fixed result of the Boolean schema `true` or `false`. It is nil for other schemas.
    var always: Bool?
    var types: TypeSet = .all
    var constant: JSON?
    var allowedValues: [JSON]?
    var numbers: [NumberRule] = []
    var strings: [StringRule] = []
    var array: ArrayRules?
    var object: ObjectRules?
    var applicators: [Applicator] = []
    var unevaluatedItems: Int?
    var unevaluatedProperties: Int?
    var isReadOnly = false
    var isWriteOnly = false
    var discriminator: Discriminator?
    /// The values of `default`, `example` and `examples`, which constrain nothing.
    var examples: [JSON] = []
    var defaultValue: JSON?

    /// The target of `$ref`, if the schema has no other validation keyword.
    fileprivate var onlyReference: Int? {
        guard applicators.count == 1, case .reference(let target) = applicators[0], always == nil, types == .all,
            constant == nil, allowedValues == nil, numbers.isEmpty, strings.isEmpty, array == nil, object == nil,
            unevaluatedItems == nil, unevaluatedProperties == nil
        else { return nil }
        return target
    }
}

enum NumberRule: Sendable {
    case minimum(JSON, isExclusive: Bool, keyword: String)
    case maximum(JSON, isExclusive: Bool, keyword: String)
    case multipleOf(JSON, DecimalNumber)
    case format(NumberFormat)
}

enum StringRule: Sendable {
    /// The minimum length in Unicode scalars.
    case minLength(Int)
    /// The maximum length in Unicode scalars.
    case maxLength(Int)
    case pattern(Pattern)
    case format(StringFormat)
}

struct ArrayRules: Sendable {
    var minItems: Int?
    var maxItems: Int?
    var needsUniqueItems = false
    var prefixItems: [Int] = []
    var items: Int?
    var contains: Int?
    var minContains: Int?
    var maxContains: Int?
}

struct ObjectRules: Sendable {
    var properties: PropertyTable = PropertyTable()
    var patternProperties: [(pattern: Pattern, schema: Int)] = []
    var additionalProperties: Int?
    /// The required fields that are not in `properties`. Those that are in it have a flag there.
    var requiredElsewhere: [String] = []
    var minProperties: Int?
    var maxProperties: Int?
    var propertyNames: Int?
    var dependentRequired: [(name: String, needed: [String])] = []
}

/// A keyword that applies other schemas to the same value.
enum Applicator: Sendable {
    case reference(Int)
    /// A `$dynamicRef`. It resolves to the anchor in the outermost resource of the dynamic scope, or else to `initial`.
    case dynamicReference(initial: Int, schemaByResource: [Int: Int])
    case allOf([Int])
    case anyOf([Int])
    case oneOf([Int])
    case not(Int)
    case conditional(condition: Int, consequence: Int?, alternative: Int?)
    case dependentSchemas([(name: String, schema: Int)])
}

/// OpenAPI's `discriminator`, which identifies the alternative that a value is meant to match. It is used only to
/// improve messages, and never affects validity.
struct Discriminator: Sendable {
    let propertyName: String
    var schemaByValue: [String: Int]
}
