package import WireJSON

/// Helps a client to find a valid value for a query parameter.
extension Parameter {
    package func accepts(queryValue value: String) -> Bool {
        ParameterReader(parameter: self, place: .value, direction: .request).violations(ofQuery: [(name, value)])
            .isEmpty
    }

    /// The examples, defaults, allowed values and limits that the document names. They need not be valid.
    package var suggestedValues: [String] {
        var values = examples
        for node in describingNodes {
            let rules = node.rules
            values += rules.examples + (rules.allowedValues ?? []) + [rules.constant].compactMap(\.self)
            for rule in rules.numbers {
                switch rule {
                case .minimum(let limit, _, _), .maximum(let limit, _, _), .multipleOf(let limit, _):
                    values.append(limit)
                case .format: break
                }
            }
        }
        return values.flatMap { $0.arrayValue ?? [$0] }.filter { !$0.isNull }.map { $0.stringValue ?? $0.text }
    }

    package var defaultValue: JSON? { describingNodes.compactMap(\.rules.defaultValue).first }

    /// The greatest integer that the schema allows, if it has such a limit.
    package var maximum: Int64? {
        describingNodes.flatMap(\.rules.numbers).compactMap { rule -> Int64? in
            guard case .maximum(let limit, let isExclusive, _) = rule, let number = limit.intValue else { return nil }
            return isExclusive && number > .min ? number - 1 : number
        }.min()
    }

    /// The schema, and those that it refers to or has for its items.
    private var describingNodes: [SchemaNode] {
        let nodes = schema?.nodes ?? []
        var pending = schema.map { [$0.index] } ?? []
        var seen: Set<Int> = []
        var found: [SchemaNode] = []
        while let index = pending.popLast() {
            guard seen.insert(index).inserted else { continue }
            let rules = nodes[index].rules
            pending += rules.applicators.flatMap(\.describingSchemas) + [rules.array?.items].compactMap(\.self)
            found.append(nodes[index])
        }
        return found
    }
}
