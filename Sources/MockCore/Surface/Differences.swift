import WireJSON

/// A point in which the real server would have done otherwise, met by a request or by time.
public struct Difference: Hashable, Sendable {
    /// As the list of differences has it: `cron-seconds-first`.
    public let name: String
    /// Where in the request, as a JSON pointer; empty for the whole.
    public let pointer: String
    /// What would have happened there.
    public let sentence: String
    /// What to write so that both do the same.
    public let instead: String

    /// The name of the only difference that is not a quirk: a route of level 1.2 was called at level 1.0.
    static let apiLevel = "api-level"
    package static let names = Quirk.allCases.map(\.name) + [apiLevel]
}

/// The differences of a world, reported and counted by themselves: a rule only says when one would matter.
public final class Differences {
    /// When a difference is one, seen from the response that was given in the end.
    enum Condition: Hashable {
        /// The real server answers this status.
        case status(Int)
        /// It takes the request as well, and makes something else of it.
        case taken
        /// Something stays behind there, whatever the response.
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

    /// All that was reported under one name.
    public struct Entry: Sendable {
        public let difference: Difference
        public var count: Int
        /// The request that met it first, by its ID in the request log; nil when time did.
        var request: Int64?
    }

    public var entries: [Entry] { counted.filter { $0.count > 0 } }
    /// With those that were withdrawn.
    private var counted: [Entry] = [] { didSet { hasNews = true } }
    private var hasNews = false
    /// Counts when somebody last asked for news, in the order of `counted`.
    private var known: [Int] = []
    /// What the request under way has met; nil between requests.
    private var pending: [(difference: Difference, condition: Condition)]?

    /// Quirks by name. One that is set to false is absent from the user's server, so it is not a difference.
    var switches: [String: Bool] = [:]

    /// The quirks that are on and have changed a response or a run, in the order met.
    private(set) var metQuirks: [Quirk] = []

    init() {}

    // MARK: Telling

    /// Between requests a difference is only written down for the first of its name: a million runs can meet the same.
    func note(_ name: String, _ condition: Condition, _ difference: () -> Difference) {
        guard switches[name] != false else { return }
        if pending != nil {
            pending?.append((difference(), condition))
        } else if let index = counted.firstIndex(where: { $0.difference.name == name }) {
            counted[index].count += 1
        } else {
            counted.append(Entry(difference: difference(), count: 1, request: nil))
        }
    }

    /// Takes back so many notes: the client has followed the advice since.
    func withdraw(_ quirk: Quirk, count: Int) {
        guard let index = counted.firstIndex(where: { $0.difference.name == quirk.name }) else { return }
        counted[index].count = max(0, counted[index].count - count)
    }

    /// Gives other advice for the differences that the request meets in `body`.
    func advising<Value>(_ instead: String, _ body: () throws -> Value) rethrows -> Value {
        let start = pending?.count ?? 0
        defer {
            for (index, met) in (pending ?? []).enumerated().dropFirst(start) {
                let old = met.difference
                pending?[index].difference = Difference(
                    name: old.name, pointer: old.pointer, sentence: old.sentence, instead: instead)
            }
        }
        return try body()
    }

    /// Runs `body` and forgets what it has met.
    func unreported(_ body: () throws -> Void) rethrows {
        let before = (pending, counted, metQuirks)
        defer { (pending, counted, metQuirks) = before }
        try body()
    }

    func predictsStatus(otherThan status: Int) -> Bool {
        pending?.contains { $0.condition.isStatus && $0.condition.holds(status) } ?? false
    }

    func dropPredictedStatuses() { pending?.removeAll(where: \.condition.isStatus) }

    func beginRequest() { pending = [] }

    func forgetRequest() { pending = nil }

    /// Those that the response makes true, each name once.
    func endRequest(status: Int) -> [Difference] {
        guard let met = pending else { return [] }
        pending = nil
        var reported: [Difference] = []
        for (difference, condition) in met where condition.holds(status) {
            if reported.contains(where: { $0.name == difference.name }) { continue }
            reported.append(difference)
        }
        add(reported.map { Entry(difference: $0, count: 1, request: nil) })
        return reported
    }

    func add(_ others: [Entry]) {
        for other in others {
            if let index = counted.firstIndex(where: { $0.difference.name == other.difference.name }) {
                counted[index].count += other.count
            } else {
                counted.append(other)
            }
        }
    }

    /// The request that has met these is in the request log by now.
    func note(request: Int64, of differences: [Difference]) {
        for (index, entry) in counted.enumerated() where entry.request == nil {
            guard differences.contains(where: { $0.name == entry.difference.name }) else { continue }
            counted[index].request = request
        }
    }

    func forgetAll() { (counted, known, metQuirks) = ([], [], []) }

    // MARK: Asking

    /// What was reported since the last call, for the sum over all worlds of a server.
    public func takeNews() -> [Entry] {
        guard hasNews else { return [] }
        hasNews = false
        var news: [Entry] = []
        for (index, entry) in counted.enumerated() {
            let before = index < known.count ? known[index] : 0
            guard entry.count != before else { continue }
            news.append(Entry(difference: entry.difference, count: entry.count - before, request: entry.request))
        }
        known = counted.map(\.count)
        return news
    }

    /// Documented: product decisions, `GET /__admin/differences`.
    var json: JSON {
        [
            "differences": .array(
                entries.map { entry in
                    [
                        "name": .string(entry.difference.name), "count": .int(Int64(entry.count)),
                        "sentence": .string(entry.difference.sentence),
                        "instead": .string(entry.difference.instead),
                        "first": entry.request.map(JSON.int) ?? .null,
                    ]
                })
        ]
    }
}

extension Differences {
    /// The same for any API, whose quirks are those given.
    func follows(
        _ quirk: Quirk, of quirks: Set<Quirk>, when condition: Condition, at pointer: String = "", _ there: () -> String
    ) -> Bool {
        if meets(quirk, of: quirks) { return true }
        note(quirk.name, condition) {
            Difference(name: quirk.name, pointer: pointer, sentence: there(), instead: quirk.facts.instead)
        }
        return false
    }

    /// Whether the quirk is on; if so, it counts as met. Ask only where it changes something.
    @discardableResult
    func meets(_ quirk: Quirk, of quirks: Set<Quirk>) -> Bool {
        guard quirks.contains(quirk) else { return false }
        if !metQuirks.contains(quirk) { metQuirks.append(quirk) }
        return true
    }

    /// The response with what its request has met.
    func mark(_ response: HTTPResponse) -> HTTPResponse {
        var response = response
        response.differences = endRequest(status: response.status)
        if !response.differences.isEmpty {
            response.headers.append(("X-Mock-Differs", response.differences.map(\.name).joined(separator: ", ")))
        }
        return response
    }
}
