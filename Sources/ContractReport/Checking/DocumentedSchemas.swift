package import WireJSON

extension JSON {
    /// An OpenAPI document in which each `x-documented` has replaced the keywords beside it.
    ///
    /// The published schemas allow what the real server returns, so that generated clients can read it. A server is
    /// checked against the narrower ones, and only a quirk excuses the difference.
    package var asDocumented: JSON {
        if CallStack.isLow { return CallStack.extended { self.asDocumented } }
        switch self {
        case .array(let elements): return .array(elements.map(\.asDocumented))
        case .object(let fields):
            var narrowed = JSONObject(fields.members.map { ($0.key, $0.value.asDocumented) })
            for (keyword, value) in fields["x-documented"]?.objectValue ?? [:] { narrowed[keyword] = value }
            return .object(narrowed)
        default: return self
        }
    }
}
