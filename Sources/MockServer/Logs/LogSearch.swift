import MockCore

/// The parameter `search` of both logs: words that must all match.
struct LogSearch {
    private enum Term {
        case method(String)
        /// Holds the leading digits of a status, such as `4` for `status:4xx`.
        case status(String)
        case job(String)
        case path(SearchText)
        case text(SearchText)
    }

    private let terms: [Term]

    init(_ filters: ControlValues) throws(ControlError) {
        var terms: [Term] = []
        for word in (filters.text("search") ?? "").split(whereSeparator: \.isWhitespace) {
            terms.append(try Self.term(word))
        }
        self.terms = terms
    }

    private static func term(_ word: Substring) throws(ControlError) -> Term {
        guard let colon = word.firstIndex(of: ":") else { return .text(SearchText(word)) }
        let value = word[colon...].dropFirst()
        switch word[..<colon].lowercased() {
        case "method": return .method(value.uppercased())
        case "path": return .path(SearchText(value))
        case "job": return .job(String(value.trimmingPrefix("#")))
        case "status":
            let digits = value.prefix { $0.isASCII && $0.isNumber }
            guard value.count <= 3, value.dropFirst(digits.count).allSatisfy({ $0 == "x" || $0 == "X" }) else {
                throw ControlError(
                    status: 400, error: "\"\(word)\" names no status", hint: "write status:404 or status:4xx")
            }
            return .status(String(digits))
        default: return .text(SearchText(word))
        }
    }

    var isEmpty: Bool { terms.isEmpty }

    /// For the job of each `job:` term, the request ID of the async task that created it.
    func tasks(in world: World) throws -> [String: String] {
        var tasks: [String: String] = [:]
        for case .job(let id) in terms { tasks[id] = try Int64(id).flatMap(world.task(creating:)) }
        return tasks
    }

    func matches(_ row: some SearchableRow, _ entry: SearchEntry, tasks: [String: String]) -> Bool {
        terms.allSatisfy { term in
            switch term {
            case .method(let method): entry.method == method
            case .status(let digits): entry.status.hasPrefix(digits)
            case .job(let id): row.names(job: id) || tasks[id].map { entry.text.contains(SearchText($0)) } ?? false
            case .path(let word): entry.url.contains(word)
            case .text(let word): entry.text.contains(word)
            }
        }
    }
}
