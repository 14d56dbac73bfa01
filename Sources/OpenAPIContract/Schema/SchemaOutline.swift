/// The field names a schema describes, as a tree. References are followed and alternatives are merged.
package struct SchemaOutline: Sendable {
    /// The position in the value, as a JSON pointer with `*` for any element: `/*/spec`.
    package let pointer: String
    package private(set) var fields: [String: SchemaOutline] = [:]
    /// Whether `fields` lists every field that the value can have. It is false for free-form objects and maps.
    package private(set) var isComplete = false
    package private(set) var isReadOnly = false
    /// The lowest `maxLength`.
    package private(set) var maximumLength: Int?
    private var elements: [SchemaOutline] = []

    /// The outline of an array's elements.
    package var element: SchemaOutline? { elements.first }

    /// Anything deeper than `depth`, or after the first 2,000 positions, is treated as free-form.
    package init(_ schema: Schema, depth: Int = 8) {
        var budget = 2_000
        self.init([schema.index], in: schema.nodes, at: "", depth: depth, budget: &budget)
    }

    private init(_ indices: [Int], in nodes: [SchemaNode], at pointer: String, depth: Int, budget: inout Int) {
        self.pointer = pointer
        budget -= 1
        guard depth > 0, budget > 0 else { return }
        var named: [String: [Int]] = [:]
        var items: [Int] = []
        var hasOtherNames = false
        var pending = indices
        var seen: Set<Int> = []
        while let index = pending.popLast() {
            guard seen.insert(index).inserted else { continue }
            let rules = nodes[index].rules
            pending += rules.applicators.flatMap(\.describingSchemas)
            if rules.isReadOnly { isReadOnly = true }
            for case .maxLength(let limit) in rules.strings { maximumLength = min(maximumLength ?? limit, limit) }
            if let item = rules.array?.items { items.append(item) }
            if rules.unevaluatedProperties != nil { hasOtherNames = true }
            guard let object = rules.object else { continue }
            for property in object.properties.properties { named[property.name, default: []].append(property.schema) }
            for name in object.requiredElsewhere where named[name] == nil { named[name] = [] }
            if object.additionalProperties != nil || !object.patternProperties.isEmpty { hasOtherNames = true }
        }
        isComplete = !named.isEmpty && !hasOtherNames
        for (name, schemas) in named.sorted(by: { $0.key < $1.key }) {
            fields[name] = Self(schemas, in: nodes, at: "\(pointer)/\(name)", depth: depth - 1, budget: &budget)
        }
        if !items.isEmpty { elements = [Self(items, in: nodes, at: "\(pointer)/*", depth: depth - 1, budget: &budget)] }
    }

    /// The pointers of all fields, at any depth.
    package var fieldPointers: [String] {
        fields.values.flatMap { [$0.pointer] + $0.fieldPointers } + (element?.fieldPointers ?? [])
    }
}

extension Applicator {
    /// The schemas that may describe fields of the same value.
    var describingSchemas: [Int] {
        switch self {
        case .reference(let target): [target]
        case .dynamicReference(let initial, let others): [initial] + others.values
        case .allOf(let parts), .anyOf(let parts), .oneOf(let parts): parts
        case .conditional(let condition, let then, let otherwise): [condition, then, otherwise].compactMap(\.self)
        case .dependentSchemas(let schemas): schemas.map(\.schema)
        case .not: []
        }
    }
}
