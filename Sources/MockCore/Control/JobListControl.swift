import WireJSON

/// `/jobs`: lists the jobs of all APIs, and creates, changes or deletes one without an API key.
package enum JobListControl {
    package static func listAllJobs(_ request: ControlRequest) throws -> HTTPResponse {
        let limit = request.parameters.number("limit") ?? 0
        let lists = try request.access { db in try request.world.apis.map { try $0.listJobs(limit: limit, db) } }
        let jobs = lists.flatMap(\.jobs).prefix(Int(limit)).map(\.json)
        var list: JSONObject = [
            "total": .int(lists.reduce(0) { $0 + $1.total }), "jobs": .array(JobLabels.added(to: jobs)),
        ]
        let notices = try request.access { db in try request.world.apis.flatMap { try $0.stateNotices(db) } }
        if !notices.isEmpty { list["notices"] = .array(notices.map(JSON.string)) }
        return ControlResponse.json(.object(list))
    }

    package static func showJob(_ request: ControlRequest) throws -> HTTPResponse {
        let (api, number) = try request.job()
        guard let job = try request.access({ db in try api.summaries(of: [number], db).first }) else {
            throw request.missingJob
        }
        return ControlResponse.json(JobLabels.added(to: [job.json])[0])
    }

    package static func makeJob(_ request: ControlRequest) throws -> HTTPResponse {
        let job = try write(request) { db in try request.scheduler0.createJob(request.body, db) }
        return ControlResponse.json(job.json, status: 201)
    }

    package static func changeJob(_ request: ControlRequest) throws -> HTTPResponse {
        let (api, number) = try request.job()
        let job = try write(request) { db in try api.changeJob(number, request.body, db) }
        guard let job else { throw request.missingJob }
        return ControlResponse.json(job.json)
    }

    package static func deleteJob(_ request: ControlRequest) throws -> HTTPResponse {
        let (api, number) = try request.job()
        try write(request) { db in try api.deleteJob(number, db) }
        return ControlResponse.done
    }

    /// Runs one transaction. An error of the API keeps its status and message.
    private static func write<T>(_ request: ControlRequest, _ body: (Database) throws -> T) throws -> T {
        do { return try request.transaction(body) } catch let problem as Problem {
            throw ControlError(status: problem.status, error: problem.message, hint: "the job is unchanged")
        }
    }
}
