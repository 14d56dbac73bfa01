import ContractReport
import HTTPSyntax
import Scheduler0Client
import WireJSON

/// The rows that a run has created and not yet deleted.
///
/// They are read from the traffic rather than registered by the scenarios. That covers responses the client cannot
/// decode, and invalid requests that the server accepted. Jobs are deleted with their project.
struct CreatedRows: Sendable {
    struct Row: Sendable {
        /// Position in the order of creation.
        let number: Int
        /// `credentials`, `projects`, `executors` or `jobs`.
        let collection: String
        /// Nil when the response did not contain one, or named another row.
        var id: Int64?
        /// False when the request failed in a way that leaves open whether the row was created.
        let isCertain: Bool
        /// The headers of the request that created it.
        let headers: [HeaderField]

        var rowID: RowID? { id.map { RowID(collection: collection, id: $0) } }
        var account: String? { headers["X-Account-ID"] }
        /// The field in which the suite writes ``Recorder/runMark``.
        var markedField: String { collection == "credentials" ? "createdBy" : "name" }
    }

    var rows: [Row] = []
    /// The collections and accounts to which rows were added, each with the headers of such a request.
    private(set) var usedLists: [(collection: String, headers: [HeaderField])] = []
    /// The number of the next row.
    private(set) var count = 0

    private static let collections = [
        "createCredential": "credentials", "createProject": "projects", "createExecutor": "executors",
        "registerLocalExecutor": "executors",
    ]

    /// - Parameter response: Nil when none arrived.
    mutating func note(_ request: TransportRequest, _ response: TransportResponse?, _ operationID: String, mark: String)
    {
        let succeeded = response.map { (200..<300).contains($0.status) } ?? false
        if request.method == "DELETE", succeeded {
            let path = URLParts(request.url).path
            let account = request.headers["X-Account-ID"]
            rows.removeAll { row in row.account == account && path.hasSuffix("/\(row.collection)/\(row.id ?? -1)") }
        }
        if operationID == "createJobs", succeeded { noteUse(of: "jobs", request.headers) }
        if operationID == "scheduleFromPrompt" { return noteSchedule(request, response, mark: mark) }
        guard let collection = Self.collections[operationID] else { return }
        let isMarked = String(decoding: request.body, as: UTF8.self).contains(mark)
        guard succeeded || isMarked && (response?.status ?? 500) >= 500 else { return }
        noteUse(of: collection, request.headers)
        let json = succeeded ? response.flatMap { try? JSON.parse($0.body) } : nil
        var id = json.flatMap { Self.id(of: $0["data"] ?? $0) }
        // Of two new rows with the same ID, one must be searched for.
        if rows.contains(where: { $0.collection == collection && $0.id == id }) { id = nil }
        add(collection, id: id, isCertain: succeeded && json?["success"]?.boolValue != false, headers: request.headers)
    }

    /// Even a schedule that fails may have created its project.
    private mutating func noteSchedule(_ request: TransportRequest, _ response: TransportResponse?, mark: String) {
        guard String(decoding: request.body, as: UTF8.self).contains(mark) else { return }
        for collection in ["projects", "jobs"] { noteUse(of: collection, request.headers) }
        guard let response, let project = RowID.created(by: request, RawResponse(response)).first else { return }
        add(project.collection, id: project.id, isCertain: true, headers: request.headers)
    }

    private mutating func noteUse(of collection: String, _ headers: [HeaderField]) {
        let account = headers["X-Account-ID"]
        if usedLists.contains(where: { $0.collection == collection && $0.headers["X-Account-ID"] == account }) {
            return
        }
        usedLists.append((collection, headers))
    }

    mutating func add(_ collection: String, id: Int64?, isCertain: Bool, headers: [HeaderField]) {
        rows.append(Row(number: count, collection: collection, id: id, isCertain: isCertain, headers: headers))
        count += 1
    }

    /// A row's ID, whether it is a number or a string.
    static func id(of row: JSON) -> Int64? {
        let value = row.objectValue?.members.first { $0.key.lowercased() == "id" }?.value
        guard let id = value?.intValue ?? value?.stringValue.flatMap({ Int64($0) }), id > 0 else { return nil }
        return id
    }

    /// One line for each collection and account: `credentials 4, 5 in account 2`.
    func descriptions(mark: String) -> [String] {
        Dictionary(grouping: rows) { [$0.collection, $0.account ?? ""] }.values.flatMap { group -> [String] in
            let (first, ids) = (group[0], group.compactMap(\.id))
            let place = first.account.map { " in account \($0)" } ?? ""
            var lines: [String] = []
            if !ids.isEmpty {
                lines.append("\(first.collection) \(ids.map { String($0) }.joined(separator: ", "))\(place)")
            }
            if ids.count < group.count {
                lines.append(
                    "up to \(group.count - ids.count) \(first.collection)\(place) whose IDs are not known "
                        + "(look for \(mark) in \(first.markedField))")
            }
            return lines
        }.sorted()
    }
}
