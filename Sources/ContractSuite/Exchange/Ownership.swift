import ContractReport
import HTTPSyntax
import OpenAPIContract
import WireJSON

/// Checks what no schema can express: that a response has the requested row, and only rows of the requested account.
enum Ownership {
    static func violation(
        of exchange: RecordedExchange, _ operation: SuiteOperation, _ answer: JSON?, _ known: RowGuard.Memory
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
        let resource = String(operation.pathTemplate.dropFirst().prefix { $0 != "/" })
        let collection = operation.pathTemplate.hasSuffix("/jobs") ? "jobs" : resource
        guard let foreign = accounts(in: data, of: collection, known).first(where: { $0 != account }) else {
            return nil
        }
        return .init(expected: "rows of account \(account) only", found: "one of account \(foreign)", about: .ownRows)
    }

    private static func pathID(_ path: String, _ operation: SuiteOperation) -> Int64? {
        // Segments are counted from the end, because a world or a gateway may add a prefix to the path.
        let behind = operation.pathTemplate.split(separator: "/").reversed().prefix { $0 != "{id}" }.count
        return path.split(separator: "/").dropLast(behind).last.flatMap { Int64($0) }
    }

    private static func accountHeader(_ exchange: RecordedExchange) -> Int64? {
        exchange.requestHeaders["X-Account-ID"].flatMap { Int64($0) }
    }

    /// The accounts that a value names, and those in which the suite has created the rows that it names. A server that
    /// labels another account's row with the caller's ID is therefore noticed too.
    private static func accounts(in value: JSON, of collection: String, _ known: RowGuard.Memory, depth: Int = 0)
        -> [Int64]
    {
        guard depth < 5 else { return [] }
        if let rows = value.arrayValue {
            return rows.flatMap { accounts(in: $0, of: collection, known, depth: depth + 1) }
        }
        guard let object = value.objectValue else { return [] }
        let labels = ["accountId", "account_id"].compactMap { object[$0]?.intValue }
        let references = RowID.references + (collection == "accounts" ? [] : [("id", collection)])
        let owners = references.compactMap { field, collection in
            object[field]?.intValue.flatMap { known.account(of: RowID(collection: collection, id: $0)) }
        }
        return labels + owners + object.flatMap { accounts(in: $0.value, of: $0.key, known, depth: depth + 1) }
    }
}
