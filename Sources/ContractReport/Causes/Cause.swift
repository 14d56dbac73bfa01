import OpenAPIContract

/// The underlying problem of a finding. A report groups findings that have the same cause.
///
/// A problem has the same cause in every run, whatever IDs, dates and bodies the exchanges contain.
package struct Cause: Sendable, Hashable {
    /// A stable description, such as `gateway page 403`, `Project/required a member "accountId"` or
    /// `bodies: status 422, not 400`.
    package let id: String
    /// The operation or check in which the problem occurred, or nil if it can affect any request at random. A baseline
    /// treats a known cause at a new place as a new violation.
    package let place: String?
    /// The ID that earlier releases gave this cause.
    var formerID: String?

    /// Whether a baseline means this cause by `listed`. The length of a list of IDs or dates changes from run to run,
    /// and so does a quoted row.
    func isListed(as listed: String) -> Bool {
        func stem(_ id: String) -> Substring {
            id[..<(["[#", ": {\""].compactMap { id.firstRange(of: $0)?.upperBound }.min() ?? id.endIndex)]
        }
        return [id, formerID].contains { $0.map(stem) == stem(listed) }
    }
}

extension Finding {
    /// The cause of this finding alone, without those of the findings that are grouped with it.
    package var cause: Cause {
        if let summary { return Cause(id: summary.cause, place: operationID) }
        if let uncheckedAPI {
            // This keeps a finding that can fail the run from being grouped under one that cannot.
            var plain = self
            plain.uncheckedAPI = nil
            return Cause(id: "\(uncheckedAPI): \(plain.cause.id)", place: operationID)
        }
        if let fault { return Cause(id: fault.id, place: fault.isEverywhere ? nil : operationID) }
        if let violation = violations.first { return Cause(id: violation.causeID, place: operationID) }
        return expectation.map { Self.cause($0, checkName) } ?? Cause(id: "finding", place: checkName)
    }

    /// Findings that share one of these are reported as one. Baselines store ``cause``, which names the scenario; a
    /// fault that shows in several scenarios needs a name without it.
    var groupNames: [String] {
        if let deviation { return ["habit \(deviation.row) \(deviation.sentence)"] }
        if let group { return [group] }
        if kind == .difference, let advice = summary?.advice { return ["\(cause.id): \(advice)"] }
        // The suite meets a new field in each schema of its row.
        if checkName != nil, fault == nil, let violation = violations.first, violation.keyword == "additionalProperties"
        {
            return [cause.id, violation.expected]
        }
        guard let expectation, fault == nil, violations.isEmpty else { return [cause.id] }
        switch expectation.subject {
        case .message: return ["wording"]
        case .secret(let name): return ["leak of \(name)"]
        case .ownRows: return ["isolation of \(Cause.lasting(expectation.expected))"]
        case .status where seriousness == .errorDetail:
            guard let operationID, let exchange else { return [cause.id] }
            let body = Cause.lasting(String(decoding: exchange.responseBody.bytes.prefix(200), as: UTF8.self))
            return [cause.id, "\(operationID): \(expectation.expected), not \(expectation.found) \(body)"]
        case .requestedRow(let found): return [cause.id, "\(operationID ?? ""): row \(found)"]
        case .value(let name): return [cause.id, "\(operationID ?? ""): \(name) is \(expectation.found)"]
        default: return [cause.id]
        }
    }

    static func cause(_ expectation: Expectation, _ checkName: String?) -> Cause {
        var former = expectation
        former.expected = expectation.formerExpected ?? expectation.expected
        former.found = expectation.formerFound ?? expectation.found
        return Cause(id: causeID(expectation, checkName), place: checkName, formerID: causeID(former, checkName))
    }

    private static func causeID(_ expectation: Expectation, _ checkName: String?) -> String {
        let scenario = checkName.map { String($0.prefix { $0 != ":" }) + ": " } ?? ""
        // Status codes stay in the ID. Other numbers are removed, because they change from run to run.
        guard expectation.isAboutStatus else {
            let found = checkName == nil ? ", not \(Cause.lasting(expectation.found))" : ""
            return Cause.masked(scenario + Cause.lasting(expectation.expected) + found)
        }
        return "\(scenario)\(expectation.expected), not \(expectation.found.prefix(40))"
    }
}

extension Finding.Expectation {
    fileprivate var isAboutStatus: Bool {
        if case .status = subject { true } else { subject == .value("status") }
    }
}

extension Cause {
    /// The ID of an unknown route quotes its path, which can hold a secret.
    static func masked(_ id: String) -> String {
        id.hasPrefix("a path of the document") ? SecretMask.masked(text: id) : id
    }

    /// Makes `text` stable across runs by replacing each word that contains a digit with `#`.
    static func lasting(_ text: String) -> String {
        var result = ""
        var word = ""
        func end() {
            result += word.contains(where: \.isNumber) ? "#" : word
            word = ""
        }
        for character in text.prefix(200) {
            if character.isLetter || character.isNumber {
                word.append(character)
            } else {
                end()
                result.append(character)
            }
        }
        end()
        return result
    }
}

extension GatewayFault {
    fileprivate var id: String {
        switch self {
        case .ownPage(let status): "gateway page \(status)"
        case .rateLimit: "gateway rate limit"
        case .lostServer: "gateway without server"
        case .sizeLimit: "gateway size limit"
        case .redirect: "gateway redirect"
        case .cached: "cache"
        // Baselines store the earlier wording.
        case .noAnswer("no route to host"): "no answer: there is no way there"
        case .noAnswer(let reason): "no answer: \(Cause.lasting(reason))"
        }
    }

    /// Whether the fault affects requests at random, regardless of their operation.
    fileprivate var isEverywhere: Bool {
        switch self {
        case .rateLimit, .cached: true
        // An operation that always loses its response can be accepted, but an outage must not be.
        case .lostServer, .noAnswer, .ownPage, .sizeLimit, .redirect: false
        }
    }
}

extension Violation {
    /// An ID that is the same for every operation that shares the schema, and for every element of a list.
    var causeID: String {
        switch keyword {
        case "responses": return "status \(found) is not documented"
        case "required", "additionalProperties", "dependentRequired": return "\(schemaName)\(keyword) \(expected)"
        default:
            let member = pointer.split(separator: "/").last { Int($0) == nil }
            return "\(schemaName)\(keyword) of \(member.map(String.init) ?? location.description)"
        }
    }

    /// A prefix such as `Project/` if the violated schema is a named component, and otherwise an empty string.
    private var schemaName: String {
        let parts = schemaPointer.split(separator: "/")
        guard parts.count > 3, parts[1] == "components", parts[2] == "schemas" else { return "" }
        return "\(parts[3])/"
    }
}
