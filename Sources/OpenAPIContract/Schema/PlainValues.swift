import WireJSON

/// A fast path that accepts scalar values by simple tests, such as their type and range. It covers most fields of a
/// response. All other values go through the full evaluator.
struct PlainValues: Sendable {
    private var types: TypeSet = []
    private var (lowest, highest) = (Int64.min, Int64.max)

    init(_ rules: SchemaRules) {
        guard rules.always == nil, rules.constant == nil, rules.allowedValues == nil, rules.applicators.isEmpty
        else { return }
        types = rules.types
        if !rules.strings.isEmpty { types.remove(.string) }
        for rule in rules.numbers {
            switch rule {
            case .minimum(.int(let limit), isExclusive: false, _): lowest = max(lowest, limit)
            case .maximum(.int(let limit), isExclusive: false, _): highest = min(highest, limit)
            case .format(.int64): break
            default: types.remove(.integer)
            }
        }
    }

    func contains(_ value: JSON) -> Bool {
        switch value {
        case .null: types.contains(.null)
        case .bool: types.contains(.boolean)
        case .int(let number): types.contains(.integer) && lowest <= number && number <= highest
        case .string: types.contains(.string)
        case .double, .bigNumber, .array, .object: false
        }
    }
}
