import WireJSON

/// A trie of path templates, in which a lookup takes one step per segment.
struct RouteTable: Sendable {
    private struct Node: Sendable {
        var literals: [String: Int] = [:]
        var mixed: [(pieces: [PathTemplate.Piece], shape: PathTemplate.Segment, child: Int)] = []
        var parameter: Int?
        /// The index in `routes` of the template that ends at this node.
        var route: Int?
    }

    struct Route: Sendable {
        let template: String
        /// The names of the path parameters, from left to right.
        let parameterNames: [String]
        /// The index of the operation for each method.
        var operations: [(method: String, index: Int)] = []
    }

    private var nodes = [Node()]
    private(set) var routes: [Route] = []

    /// Adds an operation. Returns an error message if its path conflicts with an earlier one.
    mutating func add(_ template: PathTemplate, text: String, method: String, index: Int) -> String? {
        var node = 0
        for segment in template.segments { node = child(of: node, for: segment) }
        guard let route = nodes[node].route else {
            nodes[node].route = routes.count
            routes.append(
                Route(template: text, parameterNames: template.parameterNames, operations: [(method, index)]))
            return nil
        }
        guard routes[route].template == text else {
            return "this path matches the same URLs as \(routes[route].template); one of the two can never be reached"
        }
        routes[route].operations.append((method, index))
        return nil
    }

    private mutating func child(of node: Int, for segment: PathTemplate.Segment) -> Int {
        let known: Int? =
            switch segment {
            case .literal(let text): nodes[node].literals[text]
            case .parameter: nodes[node].parameter
            case .mixed: nodes[node].mixed.first { $0.shape == segment.shape }?.child
            }
        if let known { return known }
        let child = nodes.count
        nodes.append(Node())
        switch segment {
        case .literal(let text): nodes[node].literals[text] = child
        case .parameter: nodes[node].parameter = child
        case .mixed(let pieces): nodes[node].mixed.append((pieces, segment.shape, child))
        }
        return child
    }

    /// Returns the route of `path` and its percent-decoded parameter values. From left to right, a literal segment
    /// takes precedence over a mixed one, and a mixed one over a plain parameter.
    func find(_ path: Substring) -> (route: Route, values: [String])? {
        guard path.utf8.first == UInt8(ascii: "/") else { return nil }
        let segments = path.utf8.dropFirst().split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .map { PercentEncoding.decoded(Substring($0)) }
        var values: [String] = []
        guard let route = find(segments[...], node: 0, &values) else { return nil }
        return (routes[route], values)
    }

    private func find(_ segments: ArraySlice<String>, node: Int, _ values: inout [String]) -> Int? {
        if CallStack.isLow { return CallStack.extended { find(segments, node: node, &values) } }
        guard let segment = segments.first else { return nodes[node].route }
        let rest = segments.dropFirst()
        if let child = nodes[node].literals[segment], let route = find(rest, node: child, &values) { return route }
        let mark = values.count
        for candidate in nodes[node].mixed {
            if Self.read(segment[...], candidate.pieces[...], &values),
                let route = find(rest, node: candidate.child, &values)
            {
                return route
            }
            values.removeSubrange(mark...)
        }
        guard let child = nodes[node].parameter, !segment.isEmpty else { return nil }
        values.append(segment)
        if let route = find(rest, node: child, &values) { return route }
        values.removeSubrange(mark...)
        return nil
    }

    /// Extracts the parameters of a mixed segment. Each takes the shortest non-empty match.
    private static func read(
        _ text: Substring, _ pieces: ArraySlice<PathTemplate.Piece>, _ values: inout [String]
    ) -> Bool {
        if CallStack.isLow { return CallStack.extended { read(text, pieces, &values) } }
        guard let piece = pieces.first else { return text.isEmpty }
        let later = pieces.dropFirst()
        switch piece {
        case .text(let literal): return text.hasPrefix(literal) && read(text.dropFirst(literal.count), later, &values)
        case .parameter:
            guard case .text(let stop) = later.first else {
                values.append(String(text))
                return !text.isEmpty
            }
            let isLast = later.count == 1
            let end =
                isLast && text.hasSuffix(stop)
                ? text.index(text.endIndex, offsetBy: -stop.count)
                : text.indices.dropFirst().first { text[$0...].hasPrefix(stop) }
            guard let end, end > text.startIndex else { return false }
            values.append(String(text[..<end]))
            return read(text[end...], later, &values)
        }
    }
}
