/// The fields of a JSON object, in the order in which they were written.
///
/// The API's objects have a few dozen fields at most, so a linear search is faster than a hash table.
public struct JSONObject: Sendable {
    public private(set) var members: [(key: String, value: JSON)]

    public init() { members = [] }

    /// Creates an object. The caller must ensure that the keys are distinct.
    public init(_ members: [(key: String, value: JSON)]) { self.members = members }

    public var count: Int { members.count }
    public var isEmpty: Bool { members.isEmpty }
    public var keys: [String] { members.map(\.key) }

    public subscript(key: String) -> JSON? {
        get {
            // Iterating by index avoids copying the fields that do not match.
            for index in members.indices where members[index].key == key { return members[index].value }
            return nil
        }
        set {
            guard let index = members.firstIndex(where: { $0.key == key }) else {
                if let newValue { members.append((key, newValue)) }
                return
            }
            if let newValue { members[index].value = newValue } else { members.remove(at: index) }
        }
    }

    /// Appends a field. The caller must ensure that the key is new.
    public mutating func append(_ key: String, _ value: JSON) { members.append((key, value)) }

    public mutating func reserveCapacity(_ count: Int) { members.reserveCapacity(count) }

    /// Keeps only the last value of each duplicate key, as Go and JavaScript do.
    mutating func keepLastOfRepeatedKeys() {
        var seen: [String: Int] = [:]
        var kept: [(key: String, value: JSON)] = []
        for member in members {
            if let index = seen[member.key] {
                kept[index].value = member.value
            } else {
                seen[member.key] = kept.count
                kept.append(member)
            }
        }
        members = kept
    }
}

extension JSONObject: ExpressibleByDictionaryLiteral {
    public init(dictionaryLiteral elements: (String, JSON)...) {
        members = elements.map { (key: $0.0, value: $0.1) }
    }
}

extension JSONObject: Sequence {
    public func makeIterator() -> IndexingIterator<[(key: String, value: JSON)]> { members.makeIterator() }
}

extension JSONObject: Hashable {
    /// Two objects are equal if they have the same fields, in any order.
    public static func == (left: JSONObject, right: JSONObject) -> Bool {
        guard left.count == right.count else { return false }
        // Each value is compared only once, or the work would double with each level.
        let pairs = zip(left.members, right.members)
        if pairs.allSatisfy({ $0.key == $1.key }) { return pairs.allSatisfy { $0.value == $1.value } }
        let other = Dictionary(right.members.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 })
        return left.members.allSatisfy { other[$0.key] == $0.value }
    }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(count)
        var sum = 0
        for member in members {
            var one = Hasher()
            one.combine(member.key)
            one.combine(member.value)
            sum &+= one.finalize()
        }
        hasher.combine(sum)
    }
}
