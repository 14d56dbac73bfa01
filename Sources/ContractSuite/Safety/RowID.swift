import HTTPSyntax
import Scheduler0Client
import WireJSON

/// Identifies a row on the server under test.
struct RowID: Hashable, Sendable, CustomStringConvertible {
    /// `accounts`, `credentials`, `projects`, `executors` or `jobs`.
    let collection: String
    let id: Int64

    /// The ID that the suite sends when it means a row that does not exist.
    static let unknown: Int64 = 999_999_999

    var path: String { "/\(collection)/\(id)" }
    var description: String { "\(collection.dropLast()) \(id)" }

    private static let collectionByPath: [Substring: String] = [
        "accounts": "accounts", "credentials": "credentials", "projects": "projects", "executors": "executors",
        "local-executors": "executors", "jobs": "jobs",
    ]
    static let references = [("projectId", "projects"), ("executorId", "executors"), ("jobId", "jobs")]

    /// Whether a path is that of the row with exactly the ID ``unknown``, or is below it: `/jobs/999999999/run`.
    static func isUnderUnknownRow(_ path: String) -> Bool {
        let segments = path.prefix { $0 != "?" }.split(separator: "/")
        return segments.count > 1 && collectionByPath[segments[0]] != nil && segments[1] == String(unknown)
    }

    /// The rows that a request names in its path and its body.
    static func named(by request: TransportRequest) -> [RowID] {
        let segments = segments(of: request)
        var rows: [RowID] = []
        var fields = references
        if segments.count > 1, let collection = collectionByPath[segments[0]] {
            // A lenient server reads `1.5` as 1.
            if let id = Int64(segments[1].prefix(while: \.isNumber)) {
                rows.append(RowID(collection: collection, id: id))
            }
            fields.append(("id", collection))
        }
        let body = (try? JSON.parse(request.body)) ?? .null
        for object in body.arrayValue ?? [body] {
            for (field, collection) in fields {
                if let id = object[field]?.intValue, id > 0 { rows.append(RowID(collection: collection, id: id)) }
            }
        }
        return rows
    }

    /// The rows that a response presents as new: that of a 201, a schedule's project, or the jobs of a task.
    static func created(by request: TransportRequest, _ response: RawResponse) -> [RowID] {
        guard let resource = segments(of: request).first else { return [] }
        if resource == "async-tasks", let output = response.data["output"]?.stringValue {
            let jobs = (try? JSON.parse(output))?.arrayValue ?? []
            return jobs.compactMap(CreatedRows.id).map { RowID(collection: "jobs", id: $0) }
        }
        if response.data["projectCreated"] == true, let id = CreatedRows.id(of: response.data.field("project")) {
            return [RowID(collection: "projects", id: id)]
        }
        guard request.method == "POST", (200..<300).contains(response.status), segments(of: request).count == 1,
            let collection = collectionByPath[resource], let id = CreatedRows.id(of: response.data)
        else { return [] }
        return [RowID(collection: collection, id: id)]
    }

    /// The segments of the path after `/api/v1`.
    static func segments(of request: TransportRequest) -> [Substring] {
        let path = URLParts(request.url).path
        guard let prefix = path.ranges(of: "/api/v1/").last else { return [] }
        return path[prefix.upperBound...].split(separator: "/")
    }
}

extension RowID {
    /// The end of the IDs of the row's operations, such as `Job`.
    var kind: String { collection.prefix(1).uppercased() + collection.dropFirst().dropLast() }
}
