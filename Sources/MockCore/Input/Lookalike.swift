package import OpenAPIContract

extension OpenAPIDocument {
    /// Describes the operations that a request to an unknown path resembles, nearest first. Each description says how
    /// the request differs, as in `GET /jobs/{id}: "job" should be "jobs"`.
    package func lookalikes(method: String, path: String) -> [String] {
        let prefix = serverPrefixes.first { path.hasPrefix("\($0)/") } ?? ""
        return Lookalike.find(method: method, path: String(path.dropFirst(prefix.count)), among: operations).map {
            found in
            let call = "\(found.operation.method) \(serverPrefixes.first ?? "")\(found.operation.pathTemplate)"
            let differences = found.differences.joined(separator: ", ")
            return differences.isEmpty ? call : "\(call): \(differences)"
        }
    }
}

/// An operation that a request to an unknown path resembles, and how the request differs from it.
struct Lookalike {
    let operation: OpenAPIContract.Operation
    /// Descriptions such as `"job" should be "jobs"`, in the order of the path's segments.
    let differences: [String]
    private let cost: Double

    /// Returns the operations that may have been meant, nearest first. The list is empty if none is close.
    static func find(
        method: String, path: String, among operations: [OpenAPIContract.Operation], atMost maximumCount: Int = 3
    ) -> [Lookalike] {
        guard path.utf8.count <= 2000 else { return [] }
        let given = segments(path)
        // Each extra or missing segment costs 1, so no other operation can be within the limit.
        let candidates = operations.filter { abs(segments($0.pathTemplate).count - given.count) <= 2 }
        let found = candidates.map { operation -> Lookalike in
            var (cost, differences) = align(given, segments(operation.pathTemplate))
            if operation.method != method {
                cost += 0.3
                differences.append("\(method) should be \(operation.method)")
            }
            return Lookalike(operation: operation, differences: differences, cost: cost)
        }
        let nearest = found.map(\.cost).min() ?? 0
        // The limit is at least 1, so that even a short path may lack one segment.
        let limit = min(2.1, max(1, Double(given.count) * 0.7))
        return Array(
            found.filter { $0.cost <= limit && $0.cost <= nearest + 0.3 }.sorted { $0.cost < $1.cost }.prefix(
                maximumCount))
    }

    private static func segments(_ path: String) -> [String] {
        path.prefix { $0 != "?" }.split(separator: "/").map(String.init)
    }

    /// Computes the edit distance from a path to a template. An edit is an extra, missing or misspelt segment.
    private static func align(_ given: [String], _ wanted: [String]) -> (cost: Double, differences: [String]) {
        typealias Alignment = (cost: Double, differences: [String])
        var last: [Alignment] = (0...wanted.count).map { count in
            (Double(count), wanted.prefix(count).map { "\"\($0)\" is missing" })
        }
        for text in given {
            let surplus = "\"\(text)\" is an extra segment"
            var next: [Alignment] = [(last[0].cost + 1, last[0].differences + [surplus])]
            for (index, template) in wanted.enumerated() {
                let swap = cost(of: text, for: template)
                let isSame = text == template || template.hasPrefix("{")
                let ways: [Alignment] = [
                    (
                        last[index].cost + swap,
                        last[index].differences + (isSame ? [] : ["\"\(text)\" should be \"\(template)\""])
                    ),
                    (last[index + 1].cost + 1, last[index + 1].differences + [surplus]),
                    (next[index].cost + 1, next[index].differences + ["\"\(template)\" is missing"]),
                ]
                next.append(ways.min { $0.cost < $1.cost } ?? ways[0])
            }
            last = next
        }
        return last[wanted.count]
    }

    /// Returns the cost of reading a segment as the template's. A segment that is not a number has a small cost as a
    /// path parameter, because it may be a misspelt segment of another route.
    private static func cost(of text: String, for template: String) -> Double {
        if template.hasPrefix("{") { return Int64(text) == nil ? 0.2 : 0 }
        guard text.utf8.count <= 2 * template.utf8.count else { return 3 }
        let share = Double(Spelling.distance(text, template)) / Double(max(text.count, template.count, 1))
        return share <= 0.5 ? share : 3
    }
}
