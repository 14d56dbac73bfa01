import WireJSON

/// Collects and counts a world's differences. A rule notes a possible one, and this class decides whether to report it.
package final class Differences {
    /// Decides from the mock's final status whether a noted difference is reported.
    enum Condition: Hashable {
        /// The real server returns this status, so the difference is reported if the mock returns another.
        case status(Int)
        /// The real server handles an accepted request differently, so it is reported if the mock accepts it.
        case taken
        /// The difference is reported whatever the status, for example because it is a side effect.
        case always

        var isStatus: Bool { if case .status = self { true } else { false } }

        func holds(_ status: Int, isReproduced: Bool = false) -> Bool {
            switch self {
            case .status(let other): isReproduced ? (status < 400) == (other < 400) : status != other
            case .taken: status < 400
            case .always: true
            }
        }
    }

    /// The first difference with a name and an advice, and the number of times that they were reported.
    package struct Entry: Sendable {
        package fileprivate(set) var difference: Difference
        package var count: Int
        /// The request log's ID of the first request that caused it, or nil if no request did.
        var request: Int64?
    }

    /// The differences between the mock and the real server, so without those that the mock has reproduced.
    package var entries: [Entry] { counted.filter { $0.count > 0 && !$0.difference.isReproduced } }
    /// All entries, including those whose count was withdrawn to zero.
    private var counted: [Entry] = [] { didSet { hasNews = true } }
    private var indexOutsideRequests: [Difference.Standing: [String: Int]] = [:]
    private var hasNews = false
    /// `counted` at the last call of `takeNews`.
    private var known: [Entry] = []
    /// The possible differences of the current request, or nil between requests.
    private var pending: [(difference: Difference, condition: Condition)]?

    /// The start of the JSON pointers that `hasNoted` considers.
    private var scope = ""

    /// The quirks that were switched on or off by name. A quirk that is switched off is taken to be absent from the
    /// user's server, so it is not reported as a difference.
    var switches: [String: Bool] = [:]

    /// The quirks that are on and have changed a response or a run, in the order in which they were first triggered.
    var triggeredQuirks: [Quirk] = []
    var quirksOfRequest: [Quirk] = []
    /// See ``WorldOptions/isAtFirstLevel``.
    var isAtFirstLevel = false
    /// See ``excusing(as:_:)``.
    var mildest: Difference.Standing?

    init() {}

    // MARK: Recording

    /// Notes a difference.
    /// Outside a request only the first of each name is built, because a million runs may repeat it. It has the
    /// quirk's usual advice there.
    func note(
        _ name: String, _ condition: Condition, _ standing: Difference.Standing = .usual, _ make: () -> Difference
    ) {
        guard switches[name] != false else { return }
        func difference() -> Difference {
            var made = make()
            made.standing = standing
            return made
        }
        if pending != nil {
            pending?.append((difference(), condition))
        } else if let index = indexOutsideRequests[standing, default: [:]][name] {
            if counted[index].count == 0 { counted[index] = Entry(difference: difference(), count: 0, request: nil) }
            counted[index].count += 1
        } else {
            let first = difference()
            add([Entry(difference: first, count: 1, request: nil)])
            indexOutsideRequests[standing, default: [:]][name] = counted.firstIndex {
                $0.difference.isCounted(with: first)
            }
        }
    }

    /// Lowers a difference's count, because the client has since followed the advice.
    func withdraw(_ quirk: Quirk, count: Int) {
        guard let index = counted.firstIndex(where: { $0.difference.name == quirk.name }) else { return }
        counted[index].count = max(0, counted[index].count - count)
    }

    /// Gives the difference whose example no longer applies another one, or withdraws it if there is none.
    func replace(example: String, with other: () -> String?) {
        guard let index = counted.firstIndex(where: { $0.difference.sentence == example }) else { return }
        guard let sentence = other() else {
            counted[index].count = 0
            return
        }
        counted[index].difference.sentence = sentence
    }

    /// Runs `body`, and replaces the advice of every difference that it notes with `instead`.
    func advising<Value>(_ instead: String, _ body: () throws -> Value) rethrows -> Value {
        let start = pending?.count ?? 0
        defer {
            for index in (pending ?? []).indices.dropFirst(start) { pending?[index].difference.instead = instead }
        }
        return try body()
    }

    func predictsStatus(otherThan status: Int) -> Bool {
        pending?.contains { !$0.difference.isReproduced && $0.condition.isStatus && $0.condition.holds(status) }
            ?? false
    }

    func dropPredictedStatuses(where isFalse: (Int) -> Bool) {
        pending?.removeAll {
            if case .status(let status) = $0.condition, !$0.difference.isReproduced { isFalse(status) } else { false }
        }
    }

    /// Whether the current request may differ because of this quirk.
    func hasNoted(_ quirk: Quirk) -> Bool {
        (pending ?? []).lazy.map(\.difference).contains { [scope] in
            $0.name == quirk.name && !$0.isReproduced && $0.pointer.hasPrefix(scope)
        }
    }

    /// Runs `body` for one job of a batch, whose JSON pointers begin with `prefix`. `hasNoted` ignores the others.
    func concerning<Value>(_ prefix: String, _ body: () throws -> Value) rethrows -> Value {
        scope = prefix
        defer { scope = "" }
        return try body()
    }

    func beginRequest() { (pending, quirksOfRequest) = ([], []) }

    func forgetRequest() { pending = nil }

    /// Counts the request's differences whose condition holds for `status`. It returns those that were not reproduced,
    /// each name once.
    func endRequest(status: Int, isCounted: Bool = true) -> [Difference] {
        guard let noted = pending else { return [] }
        pending = nil
        var reported: [Difference] = []
        for (difference, condition) in noted where condition.holds(status, isReproduced: difference.isReproduced) {
            if reported.contains(where: { $0.isCounted(with: difference) }) { continue }
            reported.append(difference)
        }
        if isCounted { add(reported.map { Entry(difference: $0, count: 1, request: nil) }) }
        var names: Set<String> = []
        return reported.filter { !$0.isReproduced && names.insert($0.name).inserted }
    }

    func add(_ others: [Entry]) {
        for other in others {
            if let index = counted.firstIndex(where: { $0.difference.isCounted(with: other.difference) }) {
                if counted[index].count == 0 { counted[index] = other } else { counted[index].count += other.count }
            } else {
                counted.append(other)
            }
        }
    }

    /// Links differences to their request, whose ID is known only once it is in the request log.
    func note(request: Int64, of differences: [Difference]) {
        for (index, entry) in counted.enumerated() where entry.request == nil {
            guard differences.contains(where: { $0.name == entry.difference.name }) else { continue }
            counted[index].request = request
        }
    }

    func forgetAll() { (counted, known, triggeredQuirks, indexOutsideRequests) = ([], [], [], [:]) }

    // MARK: Reading

    /// Returns the changes in the counts since the last call, which the server sums over all worlds.
    package func takeNews() -> [Entry] {
        guard hasNews else { return [] }
        hasNews = false
        var news: [Entry] = []
        for (index, entry) in counted.enumerated() {
            var before = index < known.count ? known[index].count : 0
            if before > 0, known[index].difference.sentence != entry.difference.sentence {
                news.append(Entry(difference: known[index].difference, count: -before, request: nil))
                before = 0
            }
            guard entry.count != before else { continue }
            news.append(Entry(difference: entry.difference, count: entry.count - before, request: entry.request))
        }
        known = counted
        return news
    }

    /// Documented: product decisions, `GET /__admin/differences`.
    var json: JSON {
        func example(_ entry: Entry) -> JSONObject {
            ["sentence": .string(entry.difference.sentence), "instead": .string(entry.difference.instead)]
        }
        let rows = entries.mergedByName.map { entry -> JSON in
            var row: JSONObject = ["name": .string(entry.difference.name), "count": .int(Int64(entry.count))]
            for (field, text) in example(entry) { row.append(field, text) }
            row.append("first", entry.request.map(JSON.int) ?? .null)
            var advice: Set = [entry.difference.instead]
            let others = entries.filter {
                $0.difference.name == entry.difference.name && advice.insert($0.difference.instead).inserted
            }
            if !others.isEmpty { row.append("otherAdvice", .array(others.map { .object(example($0)) })) }
            return .object(row)
        }
        return ["differences": .array(rows)]
    }
}

extension [Differences.Entry] {
    /// The first entry of each name, with the count of all.
    package var mergedByName: Self {
        reduce(into: []) { merged, entry in
            guard let index = merged.firstIndex(where: { $0.difference.name == entry.difference.name }) else {
                return merged.append(entry)
            }
            merged[index].count += entry.count
        }
    }
}
