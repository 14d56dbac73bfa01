import WireJSON

/// Helps a client to find a valid value for a query parameter.
extension Parameter {
    package func accepts(queryValue value: String) -> Bool {
        ParameterReader(parameter: self, place: .value, direction: .request).violations(ofQuery: [(name, value)])
            .isEmpty
    }

    /// The examples, defaults, allowed values and limits that the document names. They need not be valid.
    package var suggestedValues: [String] {
        var values = examples
        let nodes = schema?.nodes ?? []
        var pending = schema.map { [$0.index] } ?? []
        var seen: Set<Int> = []
        while let index = pending.popLast() {
            guard seen.insert(index).inserted else { continue }
            let rules = nodes[index].rules
            pending += rules.applicators.flatMap(\.describingSchemas) + [rules.array?.items].compactMap(\.self)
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
}
