import CivilTime
import MockCore
import WireJSON

/// Other people's jobs. They exist only in the responses to the application, so the test's own checks never see them.
struct OtherJobs {
    /// More than the largest page.
    static let crowd = 120
    private static let firstID: Int64 = 9_000_001

    /// Those that the application has not deleted.
    private var ids: [Int64]
    /// A job of the application. Others resemble it, as those of other customers would, so it can parse their data.
    private var model: JSONObject?
    private(set) var hasDeleted = false

    init(count: Int) { ids = (0..<Int64(count)).map { Self.firstID + $0 } }

    var isShown: Bool { model != nil }

    /// Puts them before the real jobs, whatever the order.
    mutating func add(toList response: inout HTTPResponse, for request: HTTPRequest, in turn: WorldTurn) {
        guard var page = response.data?.objectValue, let total = page["total"]?.intValue,
            let offset = page["offset"]?.intValue, let limit = page["limit"]?.intValue, offset >= 0, limit > 0
        else { return }
        var shifted = request
        shifted.query = request.query.filter { $0.name != "offset" }
        shifted.query.append((name: "offset", value: String(max(0, offset - Int64(ids.count)))))
        guard case .response(let real) = turn.world.handle(shifted, wall: turn.wall) else { return }
        let own = real.data?["jobs"]?.arrayValue ?? []
        model = model ?? own.first?.objectValue
        guard isShown else { return }
        let others = ids.dropFirst(Int(offset)).prefix(Int(limit)).map { job($0, project: request.query("projectId")) }
        page["jobs"] = JSON.array(Array((others + own).prefix(Int(limit))))
        page["total"] = JSON.int(total + Int64(ids.count))
        response.body = .json(["data": .object(page), "success": true])
    }

    /// Replaces the 404 for a request that names one of them.
    mutating func serve(_ request: HTTPRequest, _ response: inout HTTPResponse) {
        guard isShown, request.apiPath.hasPrefix("/jobs/"), response.status == 404,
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
        var job = model ?? [:]
        job["id"] = JSON.int(id)
        job["createdBy"] = JSON.string("someone-else")
        if let project = project.flatMap({ Int64($0) }), project != 0 { job["projectId"] = JSON.int(project) }
        if let data = job["data"]?.stringValue {
            job["data"] = JSON.string((try? JSON.parse(data)).map { Self.other($0, id).text } ?? "other-\(id)")
        }
        return .object(job)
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
