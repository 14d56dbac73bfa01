import ContractReport
import HTTPSyntax
import OpenAPIContract
import WireJSON

/// Checks what no schema can express: that a response has the requested row, and only rows of the requested account.
enum Ownership {
    static func violation(
        of exchange: RecordedExchange, _ operation: Operation, _ answer: JSON?
    ) -> Finding.Expectation? {
        guard let status = exchange.status, status < 300, let data = answer?["data"] else { return nil }
        let asked = operation.hasIntegerID ? pathID(exchange.path, operation) : nil
        if operation.pathTemplate.hasSuffix("/{id}"), let asked, let found = data["id"]?.intValue, found != asked {
            return .init(
                expected: "the row that was asked for, \(asked)", found: "row \(found) instead",
                about: .requestedRow(found: found))
        }
        let isAboutAccount = operation.pathTemplate.hasPrefix("/accounts/{id}")
        guard isAboutAccount || operation.needsAccount else { return nil }
        guard let account = isAboutAccount ? asked : accountHeader(exchange) else { return nil }
        guard let foreign = accounts(in: data, depth: 0).first(where: { $0 != account }) else { return nil }
        return .init(expected: "rows of account \(account) only", found: "one of account \(foreign)", about: .ownRows)
    }

    private static func pathID(_ path: String, _ operation: Operation) -> Int64? {
        // Segments are counted from the end, because a world or a gateway may add a prefix to the path.
        let behind = operation.pathTemplate.split(separator: "/").reversed().prefix { $0 != "{id}" }.count
        return path.split(separator: "/").dropLast(behind).last.flatMap { Int64($0) }
    }

    private static func accountHeader(_ exchange: RecordedExchange) -> Int64? {
        exchange.requestHeaders["X-Account-ID"].flatMap { Int64($0) }
    }

    private static func accounts(in value: JSON, depth: Int) -> [Int64] {
        guard depth < 5 else { return [] }
        switch value {
        case .object(let object):
            return object.flatMap { member in
                member.key == "accountId"
                    ? [member.value.intValue].compactMap(\.self) : accounts(in: member.value, depth: depth + 1)
            }
        case .array(let elements): return elements.flatMap { accounts(in: $0, depth: depth + 1) }
        default: return []
        }
    }
}
