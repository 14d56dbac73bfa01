import WireJSON

/// Why a request is refused: a status, words, and how the real server shows them where it departs from its documents.
/// `ErrorResponses.swift` has them all.
struct Problem: Error, Equatable {
    let status: Int
    let words: String
    /// What whoever reads the log may want to know beside the words.
    let advice: ErrorHint?
    /// Stands in `data` in place of the words.
    var object: JSON?
    /// The same at the real server alone. Read in source: server-behaviour 0.2.
    private(set) var objectThere: JSON?
    /// The status and the words of the real server where its documents say others.
    private(set) var there: Departure?
    /// The methods that the path knows, when the request's is none of them.
    var allowed: [String]?
    /// What the real server says besides, as its handler goes on. Read in source: server-behaviour 0.3.
    var second: String?

    struct Departure: Equatable {
        let quirk: Quirk
        let status: Int
        let words: String
    }

    init(_ status: Int, _ words: String, advice: ErrorHint? = nil) {
        self.status = status
        self.words = words
        self.advice = advice
    }

    /// The real server answers another status.
    func answered(_ status: Int, _ words: String? = nil, under quirk: Quirk) -> Problem {
        var problem = self
        problem.there = Departure(quirk: quirk, status: status, words: words ?? self.words)
        return problem
    }

    /// The real server shows an error of its language as an object.
    func shown(as object: JSON) -> Problem {
        var problem = self
        problem.objectThere = object
        return problem
    }

    /// The real server shows its own kind of error as an object.
    var withType: Problem { shown(as: ["Message": .string(words), "Type": .int(Int64(status))]) }
}

extension Problem {
    func response(under quirks: Set<Quirk>) -> HTTPResponse {
        if self == .noAnswer { return .silence }
        if let allowed {
            // HEAD works where GET does.
            let methods = allowed.contains("GET") ? Set(allowed).union(["HEAD"]).sorted() : allowed
            let allow = (name: "Allow", value: methods.joined(separator: ", "))
            return HTTPResponse(status: status, headers: quirks.contains(.noAllowHeader) ? [] : [allow], body: .empty)
        }
        if let there, quirks.contains(there.quirk) { return .failure(.string(there.words), status: there.status) }
        let shown = object ?? (quirks.contains(.errorObjects) ? objectThere : nil) ?? .string(words)
        let response = HTTPResponse.failure(shown, status: status)
        guard let second, quirks.contains(.doubleBody) else { return response }
        return response.followed(by: .failure(.string(second), status: status))
    }
}

extension HTTPResponse {
    /// The connection ends in its place.
    fileprivate static var silence: HTTPResponse {
        var response = HTTPResponse(status: Problem.noAnswer.status, body: .empty)
        response.wireFault = .cut(bytes: 0)
        response.notes.isBeyondTheDocument = true
        return response
    }

    /// Two JSON documents without separator, the status of the first, as the real server answers when a handler goes on
    /// after its error response. Read in source: server-behaviour 0.3 and 2.6.
    func followed(by second: HTTPResponse) -> HTTPResponse {
        let text = String(decoding: bodyBytes() + second.bodyBytes(), as: UTF8.self)
        var both = HTTPResponse(status: status, headers: headers, body: .text(text))
        both.notes.isBeyondTheDocument = true
        return both
    }
}
