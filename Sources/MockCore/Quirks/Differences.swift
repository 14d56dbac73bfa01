import WireJSON

/// A case in which the real server would have handled a request or a run differently.
package struct Difference: Hashable, Sendable {
    /// The name in the list of differences, such as `cron-seconds-first`.
    package let name: String
    /// A JSON pointer to the cause in the request. It is empty if the cause is the whole request.
    package let pointer: String
    /// What the real server would have done.
    package let sentence: String
    /// How to write the request so that the mock and the real server behave alike.
    package let instead: String

    /// The name of the only difference that is not a quirk: a route of level 1.2 was called at level 1.0.
    static let apiLevel = "api-level"
    package static let names = Quirk.allCases.map(\.name) + [apiLevel]

    /// Differences of one name are counted together only if their advice is the same, so that no advice is hidden.
    package func isCounted(with other: Difference) -> Bool { name == other.name && instead == other.instead }
}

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

        func holds(_ status: Int) -> Bool {
            switch self {
            case .status(let other): status != other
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

    package var entries: [Entry] { counted.filter { $0.count > 0 } }
    /// All entries, including those whose count was withdrawn to zero.
    private var counted: [Entry] = [] { didSet { hasNews = true } }
    private var indexOutsideRequests: [String: Int] = [:]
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
    private(set) var triggeredQuirks: [Quirk] = []

    init() {}

    // MARK: Recording

    /// Notes a difference.
    /// Outside a request only the first of each name is built, because a million runs may repeat it. It has the
    /// quirk's usual advice there.
    func note(_ name: String, _ condition: Condition, _ difference: () -> Difference) {
        guard switches[name] != false else { return }
        if pending != nil {
            pending?.append((difference(), condition))
        } else if let index = indexOutsideRequests[name] {
            if counted[index].count == 0 { counted[index] = Entry(difference: difference(), count: 0, request: nil) }
            counted[index].count += 1
        } else {
            let first = difference()
            add([Entry(difference: first, count: 1, request: nil)])
            indexOutsideRequests[name] = counted.firstIndex { $0.difference.isCounted(with: first) }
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
        let old = counted[index].difference
        counted[index].difference = Difference(
            name: old.name, pointer: old.pointer, sentence: sentence, instead: old.instead)
    }

    /// Runs `body`, and replaces the advice of every difference that it notes with `instead`.
    func advising<Value>(_ instead: String, _ body: () throws -> Value) rethrows -> Value {
        let start = pending?.count ?? 0
        defer {
            for (index, noted) in (pending ?? []).enumerated().dropFirst(start) {
                let old = noted.difference
                pending?[index].difference = Difference(
                    name: old.name, pointer: old.pointer, sentence: old.sentence, instead: instead)
            }
        }
        return try body()
    }

    func predictsStatus(otherThan status: Int) -> Bool {
        pending?.contains { $0.condition.isStatus && $0.condition.holds(status) } ?? false
    }

    func dropPredictedStatuses(where isFalse: (Int) -> Bool) {
        pending?.removeAll { if case .status(let status) = $0.condition { isFalse(status) } else { false } }
    }

    /// Whether the current request may differ because of this quirk.
    func hasNoted(_ quirk: Quirk) -> Bool {
        pending?.contains { $0.difference.name == quirk.name && $0.difference.pointer.hasPrefix(scope) } ?? false
    }

    /// Runs `body` for one job of a batch, whose JSON pointers begin with `prefix`. `hasNoted` ignores the others.
    func concerning<Value>(_ prefix: String, _ body: () throws -> Value) rethrows -> Value {
        scope = prefix
        defer { scope = "" }
        return try body()
    }

    func beginRequest() { pending = [] }

    func forgetRequest() { pending = nil }

    /// Counts and returns the request's differences whose condition holds for `status`, each name once.
    func endRequest(status: Int, isCounted: Bool = true) -> [Difference] {
        guard let noted = pending else { return [] }
        pending = nil
        var reported: [Difference] = []
        for (difference, condition) in noted where condition.holds(status) {
            if reported.contains(where: { $0.isCounted(with: difference) }) { continue }
            reported.append(difference)
        }
        if isCounted { add(reported.map { Entry(difference: $0, count: 1, request: nil) }) }
        var names: Set<String> = []
        return reported.filter { names.insert($0.name).inserted }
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
            let others = entries.filter { $0.difference.name == entry.difference.name }.dropFirst()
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

extension Differences {
    /// Returns whether the quirk is on. If it is off, this notes a difference. The closure `realBehaviour` describes
    /// what the real server would do.
    func isOnElseReport(
        _ quirk: Quirk, of quirks: Set<Quirk>, when condition: Condition, at pointer: String = "",
        _ realBehaviour: () -> String
    ) -> Bool {
        if markTriggered(quirk, of: quirks) { return true }
        note(quirk.name, condition) {
            Difference(name: quirk.name, pointer: pointer, sentence: realBehaviour(), instead: quirk.facts.instead)
        }
        return false
    }

    /// Returns whether the quirk is on, and if so records that it was triggered. Call it only where the quirk changes
    /// the outcome.
    @discardableResult
    func markTriggered(_ quirk: Quirk, of quirks: Set<Quirk>) -> Bool {
        guard quirks.contains(quirk) else { return false }
        if !triggeredQuirks.contains(quirk) { triggeredQuirks.append(quirk) }
        return true
    }

    /// Ends the request, and adds its differences to the response and its `X-Mock-Differs` header.
    func mark(_ response: HTTPResponse, to request: HTTPRequest) -> HTTPResponse {
        var response = response
        response.differences = endRequest(status: response.status, isCounted: !request.isFromContractSuite)
        if !response.differences.isEmpty {
            response.headers.append(("X-Mock-Differs", response.differences.map(\.name).joined(separator: ", ")))
        }
        return response
    }
}
