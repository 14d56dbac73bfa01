import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// A logged request and what is wrong with it, with secrets masked. The request log and the failure report show this.
struct MaskedRequest {
    /// A violation of the OpenAPI document, with a message for the user.
    struct Problem {
        /// This is `request` or `answer`.
        let side: String
        let pointer: String
        let sentence: String

        var json: JSON { ["in": .string(side), "pointer": .string(pointer), "sentence": .string(sentence)] }
    }

    let row: RequestRow
    let path: String
    /// The query without its question mark.
    let query: String
    let violations: [Problem]
    let ignored: [IgnoredInput]
    let hint: String?

    var method: String { row.call.sentMethod }

    init(_ row: RequestRow) {
        let call = row.call
        let checked = row.checked(row.request)
        let violations = checked.request + row.violations
        // A list would be slow if it read every body, and only a violation or a hint can quote one.
        let mask =
            violations.isEmpty && row.notes.hint == nil
            ? ExchangeMask(url: call.target, headers: call.headers, bodies: []) : ExchangeMask(row.recorded)
        self.row = row
        path = mask.masked(call.path)
        query = String(mask.masked("?\(URLParts(requestTarget: call.target).query ?? "")").dropFirst())
        self.violations = violations.map { Problem($0, mask) }
        ignored = checked.input.ignored
        hint = row.notes.hint.map { mask.withoutRepetitions($0) }
    }
}

extension MaskedRequest.Problem {
    fileprivate init(_ violation: Violation, _ mask: ExchangeMask) {
        let location = violation.location
        let isInResponse =
            switch location {
            case .status, .responseBody, .responseHeader: true
            case .value, .requestBody, .pathParameter, .queryParameter, .requestHeader, .cookie: false
            }
        let isBody = location == .requestBody || location == .responseBody
        let found = SecretMask.masked(found: mask.withoutRepetitions(violation.found), at: violation.pointer)
        let sentence = "expected \(violation.expected), found \(found)"
        self.init(
            side: isInResponse ? "answer" : "request", pointer: violation.pointer,
            sentence: isBody ? sentence : "\(location): \(sentence)")
    }
}
