import MockEngine
import WireJSON

/// Holds the quirks that are on in a world, and counts those that its rules have met.
package final class Differences {
    /// The first difference with a name and an advice, and the number of times that they were reported.
    package struct Entry: Sendable {
        package fileprivate(set) var difference: Difference
        package var count: Int
        /// The request log's ID of the first request that caused it, or nil if no request did.
        var request: Int64?
    }

    private struct Occasion: Hashable {
        let quirk: Quirk
        let isOn: Bool
        let isOfSeed: Bool
    }

    /// The differences between the mock and the real server, so without those that the mock has reproduced.
    package var entries: [Entry] { counted.filter { $0.count > 0 && !$0.difference.isReproduced } }
    /// All entries, including those whose count was withdrawn to zero.
    private var counted: [Entry] = [] { didSet { hasNews = true } }
    private var indexOutsideRequests: [Occasion: Int] = [:]
    private var hasNews = false
    /// `counted` at the last call of `takeNews`.
    private var known: [Entry] = []
    /// The differences of the current request, or nil between requests.
    private var pending: [Difference]?

    /// The quirks that are on.
    var quirks: Set<Quirk> = []
    private var profile = Profile.lenient
    private var switches: [String: Bool] = [:]

    /// The quirks that are on and have changed a response or a run, in the order in which they were first triggered.
    var triggeredQuirks: [Quirk] = []
    private var quirksOfRequest: [Quirk] = []
    private var isLoadingSeed = false

    init(_ options: WorldOptions) { use(options) }

    func use(_ options: WorldOptions) {
        (quirks, profile, switches) = (options.chosenQuirks, options.profile, options.quirks)
        indexOutsideRequests = [:]
    }

    /// Whether the user's server is taken to have the quirk, which is so unless it was switched off by name.
    func expects(_ quirk: Quirk) -> Bool { switches[quirk.name] != false }

    // MARK: Recording

    /// Returns whether the quirk is on, and if so notes that it was triggered.
    @discardableResult
    func meets(_ quirk: Quirk) -> Bool {
        guard quirks.contains(quirk) else { return false }
        if isLoadingSeed { return true }
        if !triggeredQuirks.contains(quirk) { triggeredQuirks.append(quirk) }
        if !quirksOfRequest.contains(quirk) { quirksOfRequest.append(quirk) }
        return true
    }

    /// Also notes a difference, with the verdict of the quirk's row. Outside a request only the first is built, because
    /// a million runs may repeat it.
    func meets(_ quirk: Quirk, at pointer: String = "", _ realBehaviour: () -> String) -> Bool {
        let isOn = meets(quirk)
        guard quirk.facts.isReported, expects(quirk), !(isOn && isLoadingSeed) else { return isOn }
        let occasion = Occasion(quirk: quirk, isOn: isOn, isOfSeed: isLoadingSeed)
        if pending == nil, let index = indexOutsideRequests[occasion], counted[index].count > 0 {
            counted[index].count += 1
            return isOn
        }
        var difference = Difference(
            name: quirk.name, pointer: pointer, sentence: realBehaviour(), instead: quirk.facts.instead,
            verdict: quirk.facts.verdict, isReproduced: isOn, isOfSeed: isLoadingSeed)
        if case .fails(let first) = difference.verdict, profile < first { difference.verdict = .warns }
        note(difference)
        if pending == nil {
            indexOutsideRequests[occasion] = counted.firstIndex { $0.difference.isCounted(with: difference) }
        }
        return isOn
    }

    func note(_ difference: Difference) {
        if pending == nil { add([Entry(difference: difference, count: 1, request: nil)]) }
        pending?.append(difference)
    }

    /// Runs `body`, and then changes each difference that it has noted for the current request.
    func amending<Value>(_ change: (inout Difference) -> Void, _ body: () throws -> Value) rethrows -> Value {
        let start = pending?.count ?? 0
        defer {
            if var noted = pending.take() {
                for index in start..<noted.count { change(&noted[index]) }
                pending = noted
            }
        }
        return try body()
    }

    /// Runs `body`, in which a quirk that is on is not noted, and any other only warns.
    func loadingSeed(_ body: () throws -> Void) rethrows {
        let before = isLoadingSeed
        isLoadingSeed = true
        defer { isLoadingSeed = before }
        try body()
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

    func beginRequest() { (pending, quirksOfRequest) = ([], []) }

    func forgetRequest() { pending = nil }

    /// Ends the request, counts its differences, and names them and its reproduced quirks in the response.
    func mark(_ response: HTTPResponse, to request: HTTPRequest) -> HTTPResponse {
        var reported: [Difference] = []
        for var difference in pending ?? [] {
            // A request that is refused has done no harm.
            if response.status >= 400, difference.failsTest { difference.verdict = .warns }
            if !reported.contains(where: difference.isCounted) { reported.append(difference) }
        }
        pending = nil
        if !request.isFromContractSuite { add(reported.map { Entry(difference: $0, count: 1, request: nil) }) }
        var response = response
        var names: Set<String> = []
        response.differences = reported.filter { !$0.isReproduced && names.insert($0.name).inserted }
        response.notes.quirks = quirksOfRequest
        if !response.differences.isEmpty {
            response.headers.append(("X-Mock-Differs", response.differences.map(\.name).joined(separator: ", ")))
        }
        if !quirksOfRequest.isEmpty {
            response.headers.append(("X-Mock-Quirks", quirksOfRequest.map(\.name).joined(separator: ", ")))
        }
        return response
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
