/// A schema's `properties`, indexed by name. Lookups are fastest if an object's fields are in the schema's order.
struct PropertyTable: Sendable {
    struct Property: Sendable {
        let name: String
        let schema: Int
        var isRequired: Bool
    }

    private(set) var properties: [Property] = []
    private var indexByName: [String: Int] = [:]

    private(set) var requiredCount = 0

    mutating func append(_ property: Property) {
        indexByName[property.name] = properties.count
        properties.append(property)
        if property.isRequired { requiredCount += 1 }
    }

    /// Marks `name` as required; false when it is not in the table.
    mutating func markRequired(_ name: String) -> Bool {
        guard let index = indexByName[name] else { return false }
        if !properties[index].isRequired { requiredCount += 1 }
        properties[index].isRequired = true
        return true
    }

    /// Returns the index of `name`. It tries the index `hint` before the hash table.
    func index(of name: String, hint: Int) -> Int? {
        if hint < properties.count, properties[hint].name == name { return hint }
        return indexByName[name]
    }
}
