package import OpenAPIContract
package import WireJSON

/// Which of the documented responses were seen.
package struct Coverage: Sendable, Hashable {
    /// A documented response of an operation: the unit that is counted.
    package struct Pair: Sendable, Hashable {
        package var operationID: String
        package var status: StatusRange

        package init(operationID: String, status: StatusRange) {
            self.operationID = operationID
            self.status = status
        }
    }

    /// The documented names of one kind of input, and those that were sent.
    struct Names: Sendable, Hashable {
        var all: Set<String> = []
        var seen: Set<String> = []

        var unseen: [String] { all.subtracting(seen).sorted() }

        mutating func record(_ names: some Sequence<String>) {
            guard seen.count < all.count else { return }
            for name in names where all.contains(name) { seen.insert(name) }
        }
    }

    /// One operation of the document.
    package struct Row: Sendable, Hashable {
        package let operationID: String
        package let method: String
        /// The path template with the server's prefix, such as `/api/v1/jobs/{id}`.
        package let path: String
        /// The documented statuses, in ascending order.
        package let documented: [StatusRange]
        /// How often each status was seen, those that are not documented included.
        package internal(set) var seen: [Int: Int] = [:]
        /// The fields of each documented response, as JSON pointers with `*` for any element: `/data/jobs/*/id`.
        package internal(set) var fields: [StatusRange: Set<String>] = [:]
        package internal(set) var seenFields: [StatusRange: Set<String>] = [:]
        /// Query parameters.
        var parameters = Names()
        /// Fields of the request body, as pointers.
        var requestFields = Names()
        /// The ID of the operation that has replaced this one.
        var successor: String?

        /// The query parameters and body fields that no request had. It is empty if the operation was not called.
        var unsentInput: [String] { seen.isEmpty ? [] : parameters.unseen.map { "?\($0)" } + requestFields.unseen }

        /// The documented response that `status` is an instance of.
        package func range(of status: Int) -> StatusRange? {
            [.exact(status), .hundreds(status / 100), .standard].first { documented.contains($0) }
        }

        package func count(of range: StatusRange) -> Int {
            seen.reduce(0) { $0 + (self.range(of: $1.key) == range ? $1.value : 0) }
        }
    }

    /// The operations, in the order of the OpenAPI document.
    package internal(set) var rows: [Row]
    /// The responses that a client can trigger with requests alone. Nil means all of them. The others depend on
    /// conditions that a client cannot create.
    package var provocable: Set<Pair>?
    /// The ``provocable`` responses of the custom writes that the run was not allowed to send.
    package var withheld: Set<Pair> = []
    /// Why a pair was not seen, as far as the checks can tell.
    package var reasons: [Pair: String] = [:]

    let placeByID: [String: Int]

    /// - Parameter source: The document's JSON; with it, coverage also counts response fields.
    package init(of document: OpenAPIDocument, source: JSON? = nil) {
        let prefix = document.serverPrefixes.first ?? ""
        let fields = source.map(ResponseFields.init)
        rows = document.operations.map { operation in
            // `x-only-validated` marks the statuses that a later release has added to the document. They are left out, so
            // that an upgrade does not make a user's `--min-coverage` fail.
            let responses = operation.responses.filter { $0.extensions["x-only-validated"] != true }
            var row = Row(
                operationID: operation.id, method: operation.method, path: prefix + operation.pathTemplate,
                documented: responses.map(\.status).sorted { $0.rank < $1.rank })
            row.successor = operation.extensions["x-successor"]?.stringValue
            row.parameters.all = Set(operation.parameters.filter { $0.location == .query }.map(\.name))
            row.requestFields.all = Set(operation.bodyOutline?.fieldPointers ?? [])
            for response in responses {
                guard let found = fields?.fields(ofResponseAt: response.pointer), !found.isEmpty else { continue }
                row.fields[response.status] = found
            }
            return row
        }
        placeByID = Dictionary(zip(rows.map(\.operationID), rows.indices), uniquingKeysWith: { first, _ in first })
    }

    /// Notes a response. `body` is its JSON, when it has one.
    package mutating func record(operationID: String, status: Int, body: JSON? = nil) {
        guard let place = placeByID[operationID] else { return }
        rows[place].seen[status, default: 0] += 1
        guard let body, let range = rows[place].range(of: status), let fields = rows[place].fields[range],
            rows[place].seenFields[range]?.count != fields.count
        else { return }
        rows[place].seenFields[range, default: []].formUnion(ResponseFields.members(of: body, among: fields))
    }

    /// Notes the parameters and fields that a request sent.
    package mutating func record(_ input: RequestInput, operationID: String) {
        guard let place = placeByID[operationID] else { return }
        rows[place].parameters.record(input.parameters)
        rows[place].requestFields.record(input.fields)
    }

    /// Adds the coverage of another run against the same OpenAPI document.
    package mutating func merge(_ other: Coverage) {
        for row in other.rows {
            guard let place = placeByID[row.operationID] else { continue }
            rows[place].seen.merge(row.seen, uniquingKeysWith: +)
            rows[place].seenFields.merge(row.seenFields) { $0.union($1) }
            rows[place].parameters.record(row.parameters.seen)
            rows[place].requestFields.record(row.requestFields.seen)
        }
        reasons.merge(other.reasons) { mine, _ in mine }
    }
}

extension StatusRange {
    /// Orders exact statuses first, then ranges, then the default.
    var rank: Int {
        switch self {
        case .exact(let status): status
        case .hundreds(let digit): 1_000 + digit
        case .standard: 2_000
        }
    }
}
