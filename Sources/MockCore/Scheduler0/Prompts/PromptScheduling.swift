import CivilTime
import HTTPSyntax
import Scheduler0API
import WireJSON

/// `POST /ai/schedule`: a prompt becomes jobs at once. Read in source: server-behaviour 10.3.
enum PromptScheduling {
    static let handlers: [String: Handler] = ["scheduleFromPrompt": schedule]

    private static func schedule(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("ScheduleRequest")
        let destination = try JobDestination(fields)
        let body = try PromptBody(fields, createsJobs: true)
        var pipeline = try PromptPipeline(request)
        switch try pipeline.run(body) {
        case .refused(let response): return response
        case .answered(let configurations, let classified):
            do {
                var members = try create(configurations.map(\.json), destination, body, request)
                if let classified { members = JSONObject([(key: "classification", value: classified.json)] + members) }
                members.append("provider", pipeline.providerAndModel.0)
                members.append("model", pipeline.providerAndModel.1)
                var response = HTTPResponse.success(.object(members), status: 201)
                response.notes.riskyPrompt = pipeline.riskyPrompt(classified)
                return response
            } catch let problem as Problem {
                let message = "the real server counts the failed prompt and keeps any project created for it"
                guard request.api.meets(.failedSchedulesCount, message) else { throw problem }
                return problem.response(under: request.api.quirks)
            }
        }
    }

    /// The executor and the project that the request names for the new jobs, if any.
    private struct JobDestination {
        let executorID: Int64?
        let projectID: Int64?
        let project: Fields?

        init(_ fields: Fields) throws {
            executorID = try fields.uint("executorId").flatMap { $0 == 0 ? nil : $0 }
            projectID = try fields.uint("projectId").flatMap { $0 == 0 ? nil : $0 }
            project = try fields.value("project").map { try Fields($0, structName: "ScheduleProject") }
        }
    }

    private static func create(
        _ configurations: [JSON], _ destination: JobDestination, _ body: PromptBody, _ request: Request
    ) throws -> JSONObject {
        if configurations.isEmpty { throw Problem.noSchedulableJobs }
        let match = try executor(pinned: destination.executorID, body, request)
        let (project, isNew) = try project(destination, body, request)
        let jobs = try configurations.map {
            try insert($0, project: project.id, executor: match.executor.id, body.createdBy ?? "", request)
        }
        let quirks = request.api.quirks
        let created = quirks.contains(.lastExecutionUnset) ? request.now : nil
        var members: JSONObject = [
            "project": isNew ? project.json(quirks) : project.response(request.api), "projectCreated": .bool(isNew),
            "executor": match.executor.members(request.api).json, "executorMatchedBy": .string(match.by),
        ]
        if let reason = match.reason { members.append("executorMatchReason", .string(reason)) }
        members.append("jobs", .array(jobs.map { $0.json(quirks, lastExecution: created) }))
        return members
    }

    // MARK: Executor

    private static func executor(
        pinned: Int64?, _ body: PromptBody, _ request: Request
    ) throws -> (executor: StoredExecutor, by: String, reason: String?) {
        let account = try request.accountID
        if let pinned {
            guard let found = try StoredExecutor.find(pinned, account: account, in: request.db) else {
                throw Problem.executorUnknown(pinned)
            }
            return (found, "pinned", nil)
        }
        let stored = try request.db.all(
            """
            SELECT \(StoredExecutor.columns) FROM executors
            WHERE account_id = ? AND date_deleted IS NULL ORDER BY id LIMIT 1000
            """, [account], StoredExecutor.init)
        // A real account has no sample executor.
        let own = stored.filter { $0.createdBy != "quickstart" }
        let all = own.isEmpty ? stored : own
        guard let first = all.first else { throw Problem.noExecutors }
        if all.count == 1 { return (first, "only", nil) }
        return try bestMatch(of: all, for: ([body.prompt] + body.channels + body.purposes).joined(separator: " "))
    }

    /// The mock has no language model, so it picks the executor whose name, description and tags share the most words
    /// with the prompt, its channels and its purposes.
    private static func bestMatch(
        of executors: [StoredExecutor], for prompt: String
    ) throws -> (executor: StoredExecutor, by: String, reason: String?) {
        let asked = words(prompt)
        let scored = executors.map { executor in
            (
                executor,
                words(([executor.name, executor.description] + executor.tags).joined(separator: " ")).intersection(
                    asked)
            )
        }
        guard let best = scored.max(by: { $0.1.count < $1.1.count }), !best.1.isEmpty,
            scored.count(where: { $0.1.count == best.1.count }) == 1
        else { throw Problem.noExecutorMatch }
        return (best.0, "llm", "shares the words: \(best.1.sorted().joined(separator: ", "))")
    }

    private static func words(_ text: String) -> Set<String> {
        let small: Set<String> = ["the", "a", "an", "to", "at", "on", "every", "and", "of", "in", "for", "my", "me"]
        return Set(text.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)).subtracting(small)
    }

    // MARK: Project and jobs

    private static func project(
        _ destination: JobDestination, _ body: PromptBody, _ request: Request
    ) throws -> (StoredProject, isNew: Bool) {
        if let id = destination.projectID {
            guard let found = try StoredProject.find(id, request) else { throw Problem.projectUnknown }
            return (found, false)
        }
        let name =
            try destination.project?.text("name")?.trimmed ?? body.purposes.first ?? String(body.prompt.prefix(60))
        if let known = try StoredProject.id(named: name, request), let found = try StoredProject.find(known, request) {
            return (found, false)
        }
        let description = try destination.project?.text("description") ?? String(body.prompt.prefix(240))
        let new = try Projects.insert(name: name, description: description, createdBy: body.createdBy ?? "", request)
        guard let found = try StoredProject.find(new, request) else { throw Problem.projectUnknown }
        return (found, true)
    }

    /// A recurrence of `none` makes a one-time job at the start date or next run. Any other uses the cron expression.
    private static func insert(
        _ configuration: JSON, project: Int64, executor: Int64, _ createdBy: String, _ request: Request
    ) throws -> StoredJob {
        var body = JobBody()
        let isOnce = configuration["recurrence"]?.stringValue == "none"
        body.spec = isOnce ? nil : configuration["cronExpression"]?.stringValue
        body.startDate =
            configuration["startDate"]?.stringValue
            ?? (isOnce ? configuration["nextRunAt"]?.stringValue : nil)
        body.endDate = isOnce ? nil : configuration["endDate"]?.stringValue
        body.timezone = configuration["timezone"]?.stringValue
        body.projectID = project
        body.executorID = executor
        body.createdBy = createdBy
        body.data = configuration.text
        if let zone = body.timezone.flatMap(Zone.init(identifier:)) {
            body.timezoneOffset = Int64(zone.offsetSeconds(at: request.now))
        }
        // The usual advice is about a spec and dates, which this caller did not write, so it gets other advice.
        let advice =
            "Use POST /ai/prompt, and create the job yourself, with `0 ` before its spec and a startDate that matches it."
        return try request.api.advising(advice) {
            let values = try JobRules(api: request.api, account: request.accountID, request.db).check(new: body)
            return try Jobs.insert(values, account: request.accountID, api: request.api, db: request.db)
        }
    }
}
