import CivilTime
import OpenAPIContract
package import WireJSON

/// A fault that writes a successful Scheduler0 response as the real server, or a later version of it, may write it.
///
/// The operation's schema decides what changes, so users' text and free-form objects stay as they are.
enum NewerResponseFault: FaultEffect {
    case preciseDates
    case newField

    static let conditions: [FaultCondition] = [.method, .path, .operation]
    static let fieldName = "addedInALaterVersion"

    /// These digits follow the milliseconds. A client that rounds them gets the same instant as one that cuts them off.
    private static let finerDigits = "123456"
    /// The offset has minutes, so that it exposes a parser that reads only the hours.
    private static let offset = Span.minutes(5 * 60 + 30)

    /// The schema of a response that these faults apply to, or nil for any other response.
    static func schema(of response: HTTPResponse) -> OpenAPIContract.Schema? {
        guard case .json = response.body, (200..<300).contains(response.status),
            let operation = response.operation, operation.extensions["x-required-scope"] != .none
        else { return nil }
        return operation.response(for: response.status)?.content.first?.schema
    }

    func change(_ response: inout HTTPResponse, _ schema: OpenAPIContract.Schema) {
        guard case .json(let body) = response.body else { return }
        switch self {
        case .preciseDates: response.body = .json(schema.changingDates(in: body, Self.precise))
        case .newField:
            response.body = .json(schema.changingObjects(in: body) { $0[Self.fieldName] = JSON.bool(true) })
            response.notes.isBeyondTheDocument = true
        }
    }

    /// Read in source: server-behaviour 3; Go writes up to nine decimals and any offset, and the year 1 for no date.
    private static func precise(_ text: String) -> String {
        guard let instant = Instant(rfc3339: text), !text.hasPrefix("0001-01-01") else { return text }
        // A date that already has an offset keeps it, because it is that of a user's time zone. The last hours of the
        // year 9999 get a negative offset, because a positive one would move them into the year 10000.
        let hasOffset = !["Z", "z", "00:00"].contains { text.hasSuffix($0) }
        let seconds = Int(offset.milliseconds / 1000) * ((instant + offset).isWritable ? 1 : -1)
        let local = hasOffset ? text : instant.rfc3339(offsetSeconds: seconds)
        let milliseconds = local.dropFirst("2026-01-01T00:00:00.".count).dropLast("+05:30".count) + "000"
        return "\(local.prefix("2026-01-01T00:00:00".count)).\(milliseconds.prefix(3))\(finerDigits)\(local.suffix(6))"
    }
}

extension JSON {
    /// This response without the fields that the fault `new-field` has added, which an SDK need not keep.
    package var withoutNewFields: JSON {
        if CallStack.isLow { return CallStack.extended { self.withoutNewFields } }
        if let elements = arrayValue { return .array(elements.map(\.withoutNewFields)) }
        guard let object = objectValue else { return self }
        var kept = JSONObject()
        for (name, field) in object where name != NewerResponseFault.fieldName {
            kept.append(name, field.withoutNewFields)
        }
        return .object(kept)
    }
}
