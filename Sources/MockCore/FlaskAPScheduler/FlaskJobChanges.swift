import APSchedulerTriggers
import CivilTime
import WireJSON

/// The body of PATCH /scheduler/jobs/{id}. Observed: flask-apscheduler 9.
struct FlaskJobChanges {
    private let request: FlaskRequest
    private var body: JSONObject

    init(_ request: FlaskRequest) throws(FlaskProblem) {
        self.request = request
        body = try request.arguments(of: "modify_job")
        guard body["id"] == nil else { throw .idInBody }
        body = try FlaskJobOptions.readDates(body, today: Zone.utc.civil(at: request.now).date)
    }

    /// Applies the changes.
    /// An explicit new `trigger` is kept even if another field is rejected; otherwise an error changes nothing.
    func response() throws -> HTTPResponse {
        var rest = body
        let jobStore = rest["jobstore"] ?? .null
        rest["jobstore"] = nil
        FlaskJobOptions.flattenTrigger(&rest)
        let trigger = try takeTrigger(from: &rest)
        var job = try request.job(in: jobStore.isNull ? nil : jobStore.pythonText)
        if let trigger = try trigger ?? documentedTrigger(of: job, from: &rest) {
            job.trigger = JSON.object(trigger).text
            try request.set(nextRun: request.planner.firstRun(of: job), of: &job)
        }
        do { try change(&job, rest) } catch let problem as FlaskProblem where trigger != nil { return problem.response }
        // The library reads the job again without naming its store, so another store's job may be in the response.
        return .flask(request.json(try request.job()))
    }

    private func takeTrigger(from rest: inout JSONObject) throws -> JSONObject? {
        guard let named = rest["trigger"] else { return nil }
        guard let kind = named.stringValue.flatMap(TriggerParameters.Kind.init(rawValue:)) else {
            throw FlaskProblem.unsupportedTrigger(named.pythonText)
        }
        rest["trigger"] = nil
        return try trigger(kind, [:], in: request.api.zone, from: &rest)
    }

    /// Documented: "Update job (change interval)", PATCH with `{"seconds": 60}`. The parameters of the job's own
    /// trigger may be sent without `trigger`, and replace the stored ones.
    ///
    /// Observed: the real server refuses them (quirk `patchNeedsTrigger`).
    private func documentedTrigger(of job: FlaskJob, from rest: inout JSONObject) throws -> JSONObject? {
        guard let stored = (try? JSON.parse(job.trigger))?.objectValue,
            let kind = stored["type"]?.stringValue.flatMap(TriggerParameters.Kind.init(rawValue:)),
            kind.parameters.contains(where: { rest[$0] != nil }), !isRefused(rest, kind)
        else { return nil }
        var old = stored
        old["type"] = nil
        if TriggerParameters.units.contains(where: { rest[$0.name] != nil }) {
            // A new interval counts from now.
            old["seconds"] = nil
            old["start_date"] = nil
        }
        // A stored trigger names its zone unless that is UTC.
        return try trigger(kind, old, in: .utc, from: &rest)
    }

    private func isRefused(_ rest: JSONObject, _ kind: TriggerParameters.Kind) -> Bool {
        request.api.differences.meets(.patchNeedsTrigger) {
            let names = rest.keys.filter(kind.parameters.contains).joined(separator: ", ")
            return "the real server returns 500: \(names) can be changed only together with `trigger`"
        }
    }

    /// Builds a trigger and removes its parameters from `rest`, except `jitter`, which PATCH does not support.
    private func trigger(
        _ kind: TriggerParameters.Kind, _ old: JSONObject, in zone: Zone, from rest: inout JSONObject
    ) throws(FlaskProblem) -> JSONObject {
        var values = old
        for name in kind.parameters where name != "jitter" {
            guard let value = rest[name] else { continue }
            values[name] = value
            rest[name] = nil
        }
        let parameters = TriggerParameters(kind: kind, values: values).defaulting(to: zone)
        do { return try parameters.canonical(now: request.nowMicroseconds) } catch {
            throw .trigger(error)
        }
    }

    private func change(_ job: inout FlaskJob, _ changes: JSONObject) throws {
        var changed = job
        var rest = changes
        func take(_ name: String) -> JSON? {
            defer { rest[name] = nil }
            return rest[name]
        }
        guard take("jobstore") == nil else { throw FlaskProblem.jobStoreInTrigger }
        guard take("id") == nil else { throw FlaskProblem.idInTrigger }
        if let value = take("func") { changed.function = try FlaskJobOptions.function(value, request.api) }
        if let value = take("args") {
            guard value.arrayValue != nil || value.objectValue != nil else { throw FlaskProblem.argsNotIterable }
            changed.args = value
        }
        if let value = take("kwargs") {
            guard value.objectValue != nil else { throw FlaskProblem.kwargsNotMapping }
            changed.kwargs = value
        }
        if let value = take("name") { changed.name = try FlaskJobOptions.name(value) }
        if let value = take("misfire_grace_time") {
            changed.misfireGraceTime = try FlaskJobOptions.misfireGraceTime(value)
        }
        if let value = take("coalesce") { changed.coalesces = value.isTruthy }
        if let value = take("max_instances") { changed.maxInstances = try FlaskJobOptions.maxInstances(value) }
        if let value = take("executor") { changed.executor = try FlaskJobOptions.executor(value) }
        let next = take("next_run_time")
        let nextRun = try next.map { try FlaskJobOptions.nextRun($0, in: request.api.zone) }
        guard rest.isEmpty else { throw FlaskProblem.notModifiable(rest.keys) }
        if let nextRun { try request.set(nextRun: nextRun, of: &changed) } else { try changed.save(request.db) }
        if changed.executor != job.executor { try request.api.release(changed, request.db) }
        job = changed
    }
}
