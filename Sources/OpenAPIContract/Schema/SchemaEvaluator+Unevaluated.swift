import WireJSON

/// Implements `unevaluatedItems` and `unevaluatedProperties`.
///
/// Instead of tracking annotations, it evaluates the subschemas again to find the items and fields that they cover.
/// Schemas without these keywords therefore have no overhead.
extension SchemaEvaluator {
    mutating func checkUnevaluated(_ value: JSON, _ node: SchemaNode) -> Bool {
        var isValid = true
        if case .array(let elements) = value, let schema = node.rules.unevaluatedItems {
            var seen = [Bool](repeating: false, count: elements.count)
            markSeenElements(of: elements, node, &seen)
            for index in elements.indices where !seen[index] {
                isValid = checkUnseen(elements[index], schema, .element(index), "unevaluatedItems", node) && isValid
            }
        }
        if case .object(let object) = value, let schema = node.rules.unevaluatedProperties {
            var seen = [Bool](repeating: false, count: object.count)
            markSeenMembers(of: object, node, &seen)
            for (index, member) in object.members.enumerated() where !seen[index] {
                isValid =
                    checkUnseen(member.value, schema, .member(member.key), "unevaluatedProperties", node) && isValid
            }
        }
        return isValid
    }

    private mutating func checkUnseen(
        _ value: JSON, _ schema: Int, _ step: Step, _ keyword: String, _ node: SchemaNode
    ) -> Bool {
        guard nodes[schema].rules.always == false else { return check(value, schema, at: step) }
        return fail(
            at: step, node, keyword, expected: "nothing that no other keyword describes", found: value.shortDescription)
    }

    /// Returns the subschemas that `node` applies to the value itself and that accept it. The items and fields that
    /// they cover count as evaluated.
    private mutating func matchingSubschemas(of node: SchemaNode, _ value: JSON) -> [Int] {
        var matching: [Int] = []
        for applicator in node.rules.applicators {
            switch applicator {
            case .reference(let target): matching.append(target)
            case .dynamicReference(let initial, let schemas): matching.append(dynamicTarget(initial, schemas))
            case .allOf(let schemas): matching += schemas
            case .anyOf(let schemas), .oneOf(let schemas): matching += schemas.filter { holds(value, $0) }
            case .not: break
            case .conditional(let condition, let consequence, let alternative):
                let isMet = holds(value, condition)
                if isMet { matching.append(condition) }
                if let schema = isMet ? consequence : alternative { matching.append(schema) }
            case .dependentSchemas(let entries):
                for entry in entries where value[entry.name] != nil { matching.append(entry.schema) }
            }
        }
        return matching
    }

    private mutating func markSeenElements(of elements: [JSON], _ node: SchemaNode, _ seen: inout [Bool]) {
        if CallStack.isLow { return CallStack.extended { markSeenElements(of: elements, node, &seen) } }
        if let rules = node.rules.array {
            for index in elements.indices where index < rules.prefixItems.count || rules.items != nil {
                seen[index] = true
            }
            if let schema = rules.contains {
                for index in elements.indices where !seen[index] && holds(elements[index], schema) {
                    seen[index] = true
                }
            }
        }
        for schema in matchingSubschemas(of: node, .array(elements)) {
            markSeenElements(of: elements, nodes[schema], &seen)
            if nodes[schema].rules.unevaluatedItems != nil { seen = seen.map { _ in true } }
        }
    }

    private mutating func markSeenMembers(of object: JSONObject, _ node: SchemaNode, _ seen: inout [Bool]) {
        if CallStack.isLow { return CallStack.extended { markSeenMembers(of: object, node, &seen) } }
        if let rules = node.rules.object {
            for (index, member) in object.members.enumerated() where !seen[index] {
                seen[index] =
                    rules.additionalProperties != nil
                    || rules.properties.index(of: member.key, hint: index) != nil
                    || rules.patternProperties.contains { $0.pattern.matches(member.key) ?? false }
            }
        }
        for schema in matchingSubschemas(of: node, .object(object)) {
            markSeenMembers(of: object, nodes[schema], &seen)
            if nodes[schema].rules.unevaluatedProperties != nil { seen = seen.map { _ in true } }
        }
    }
}
