import CivilTime
import MockCore
import SweepPlanner
import WireJSON

/// Other people's jobs, with one execution each. They exist only in the responses to the application, so the test's
/// own checks never see them.
struct OtherJobs {
    /// The field of a page that holds its rows.
    enum List: String {
        case jobs, executions

        init?(operation: String) {
            switch operation {
            case OperationID.listJobs: self = .jobs
            case OperationID.listExecutions: self = .executions
            default: return nil
            }
        }
    }

    /// More than the largest page.
    static let crowd = 120
    private static let firstID: Int64 = 9_000_001

    /// Those that the application has not deleted.
    private var ids: [Int64]
    /// Rows of the application. Others resemble them, as those of other customers would, so it can parse their data.
    private var models: [List: JSONObject] = [:]
    private(set) var hasDeleted = false

    init(count: Int) { ids = (0..<Int64(count)).map { Self.firstID + $0 } }

    var isShown: Bool { !models.isEmpty }

    /// Puts them before the real rows, whatever the order.
    mutating func add(to list: List, _ response: inout HTTPResponse, for request: HTTPRequest, in turn: WorldTurn) {
        guard list == .jobs || request.query("jobId") == nil else { return }
        guard var page = response.data?.objectValue, let total = page["total"]?.intValue,
            let offset = page["offset"]?.intValue, let limit = page["limit"]?.intValue, offset >= 0, limit > 0
        else { return }
        var shifted = request
        shifted.query = request.query.filter { $0.name != "offset" }
        shifted.query.append((name: "offset", value: String(max(0, offset - Int64(ids.count)))))
        guard case .response(let real) = turn.world.handle(shifted, wall: turn.wall) else { return }
        let own = real.data?[list.rawValue]?.arrayValue ?? []
        guard let model = models[list] ?? own.first?.objectValue else { return }
        models[list] = model
        let others = ids.dropFirst(Int(offset)).prefix(Int(limit)).map { id in
            list == .jobs ? job(id, project: request.query("projectId")) : Self.execution(of: id, like: model)
        }
        page[list.rawValue] = JSON.array(Array((others + own).prefix(Int(limit))))
        page["total"] = JSON.int(total + Int64(ids.count))
        response.body = .json(["data": .object(page), "success": true])
    }

    /// Replaces the 404 for a request that names one of them.
    mutating func serve(_ request: HTTPRequest, _ response: inout HTTPResponse) {
        guard models[.jobs] != nil, request.apiPath.hasPrefix("/jobs/"), response.status == 404,
            let id = Int64(request.apiPath.dropFirst("/jobs/".count)), ids.contains(id)
        else { return }
        guard request.method == "DELETE" else {
            response.status = 200
            response.body = .json(["data": job(id, project: nil), "success": true])
            return
        }
        ids.removeAll { $0 == id }
        hasDeleted = true
        response.status = 204
        response.body = .empty
    }

    private func job(_ id: Int64, project: String?) -> JSON {
        var job = models[.jobs] ?? [:]
        job["id"] = JSON.int(id)
        job["createdBy"] = JSON.string("someone-else")
        if let project = project.flatMap({ Int64($0) }), project != 0 { job["projectId"] = JSON.int(project) }
        if let data = job["data"]?.stringValue {
            job["data"] = JSON.string((try? JSON.parse(data)).map { Self.other($0, id).text } ?? "other-\(id)")
        }
        return .object(job)
    }

    private static func execution(of job: Int64, like model: JSONObject) -> JSON {
        var execution = model
        execution["id"] = JSON.int(job)
        execution["jobId"] = JSON.int(job)
        execution["uniqueId"] = JSON.string("other-\(job)")
        return .object(execution)
    }

    /// The same shape with other values. Dates stay, since they identify nobody and have to parse.
    private static func other(_ value: JSON, _ id: Int64) -> JSON {
        if let object = value.objectValue {
            return .object(JSONObject(object.members.map { (key: $0.key, value: other($0.value, id)) }))
        }
        if let array = value.arrayValue { return .array(array.map { other($0, id) }) }
        guard let text = value.stringValue else { return value.intValue == nil ? value : .int(id) }
        if Instant(rfc3339: text.prefix(10) + "T00:00:00Z") != nil { return value }
        return .string(Int64(text) == nil ? "other-\(id)" : String(id))
    }
}

extension HTTPResponse {
    /// What the envelope of a successful response holds.
    var data: JSON? { if status == 200, case .json(let json) = body { json["data"] } else { nil } }
}
