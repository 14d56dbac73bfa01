import CivilTime
import OpenAPIContract
import WireJSON

/// Reads a fault from `PUT /__admin/faults/<name>`, a seed or the store. It rejects a fault that could never apply.
struct FaultReader {
    let world: World

    /// The fields that every fault accepts besides its own parameters.
    private static let common = ["fault", "times", "after", "every", "chance", "for", "where"]
    /// The fields that `GET /__admin/faults` adds to a fault's setting.
    private static let tally = ["name", "since", "matched", "applied", "left"]

    /// `setting` must already be valid against the schema `FaultSetting`.
    func read(_ setting: ControlValues, name: String, isStored: Bool = false) throws(ControlError) -> ActiveFault {
        // A stored path is not checked, because earlier versions accepted any notation and their data must still load.
        if !isStored, let path = setting.json["where"]?["path"]?.stringValue { try checkNotation(of: path) }
        let fault = try entry(setting.text("fault") ?? name)
        var given = JSONObject()
        for (key, value) in setting.json.objectValue ?? [:] where !Self.common.contains(key) {
            guard fault.parameters.keys.contains(key) else {
                let known = fault.parameters.isEmpty ? "no parameters" : fault.parameters.keys.joined(separator: ", ")
                throw .body("\(key) cannot be used with \(fault.name)", hint: "\(fault.name) takes \(known)")
            }
            given.append(key, value)
        }
        try FaultHeaders.check(setting)
        var kept: JSONObject = ["fault": .string(fault.name)]
        for (key, standard) in fault.parameters {
            let value = given[key] ?? standard
            if !value.isNull { kept.append(key, value) }
        }
        let values = ControlValues(.object(kept))
        for key in Self.common.dropFirst() {
            if let value = setting.json[key] { kept.append(key, value) }
        }
        if let lasts = fault.lasts, !setting.has("for") { kept.append("for", .string(lasts.iso8601)) }
        let effect = fault.effect(values)
        return ActiveFault(
            name: name, effect: effect, rule: try rule(ControlValues(.object(kept)), fault, effect),
            setting: kept, since: world.engine.clock.latest)
    }

    /// Reads a row of `GET /__admin/faults`, including its counters.
    func read(row: JSON) throws(ControlError) -> ActiveFault {
        let document = try ControlDocument.builtIn
        guard let members = row.objectValue else { throw .body("a fault must be an object") }
        let tally = try document.read(
            .object(JSONObject(members.filter { Self.tally.contains($0.key) })), as: "FaultTally")
        let setting = JSONObject(members.filter { !Self.tally.contains($0.key) })
        var fault = try read(
            try document.read(.object(setting), as: "FaultSetting"), name: tally.text("name") ?? "",
            isStored: tally.has("since"))
        fault.since = tally.instant("since") ?? fault.since
        fault.matched = tally.number("matched") ?? 0
        fault.applied = tally.number("applied") ?? 0
        return fault
    }

    private func entry(_ name: String) throws(ControlError) -> FaultEntry {
        if let fault = FaultEntry.named(name) { return fault }
        let guess = Spelling.nearest(to: name, among: FaultEntry.all.map(\.name)).map { "did you mean \($0)? " } ?? ""
        throw .body(
            "unknown fault \"\(name)\"",
            hint: "\(guess)GET /__admin/faults/catalog lists them; with a custom name, set `fault` to one of them")
    }

    private func rule(
        _ setting: ControlValues, _ fault: FaultEntry, _ effect: any FaultEffect
    ) throws(ControlError) -> FaultRule {
        var rule = FaultRule()
        rule.times = setting.number("times")
        rule.after = setting.number("after") ?? 0
        rule.every = setting.number("every") ?? 1
        rule.chance = setting.json["chance"]?.doubleValue ?? 1
        rule.lasts = setting.span("for")
        let place = setting.json["where"]?.objectValue ?? [:]
        for condition in FaultCondition.allCases {
            guard let value = place[condition.rawValue] else { continue }
            guard fault.conditions.contains(condition) else {
                throw .body(
                    "where.\(condition.rawValue) cannot be used with \(fault.name)",
                    hint: "it can filter by \(fault.conditions.map(\.rawValue).joined(separator: ", "))")
            }
            rule.place[condition] = normal(value, condition)
        }
        try check(rule.place, fault, effect as? any RequestFaultEffect)
        return rule
    }

    /// Upper-cases a method and removes `/api/v1` from a path.
    private func normal(_ value: JSON, _ condition: FaultCondition) -> JSON {
        guard let text = value.stringValue else { return value }
        switch condition {
        case .method: return .string(text.uppercased())
        case .path: return .string(HTTPRequest.apiPath(text))
        case .operation, .job, .executor, .task: return value
        }
    }

    // MARK: Filters that can never match

    /// Rejects a filter of the request log that names no operation of any API.
    fileprivate func check(filter: ControlValues) throws(ControlError) {
        var place: [FaultCondition: JSON] = [:]
        for condition in [FaultCondition.method, .path, .operation] {
            place[condition] = filter.json[condition.rawValue].map { normal($0, condition) }
        }
        if let path = filter.text("path") {
            try checkNotation(of: path)
            if path.hasSuffix("*"), "/api/v1/".hasPrefix(path.dropLast()) { place[.path] = nil }
        }
        try check(place, nil, nil)
    }

    /// Rejects notations such as `/jobs/:id`, which would pass as a path parameter's value and then match no request.
    private func checkNotation(of path: String) throws(ControlError) {
        guard
            path.hasSuffix("/") || path.dropLast().contains("*")
                || ["//", "?", "/:", "/<"].contains(where: { path.contains($0) })
        else { return }
        throw .body(
            "the path \"\(path)\" matches nothing",
            hint: "use a form like /jobs, /jobs/7, /jobs/{id} or /jobs*, without a trailing slash or a query")
    }

    private func check(
        _ place: [FaultCondition: JSON], _ fault: FaultEntry?, _ effect: (any RequestFaultEffect)?
    ) throws(ControlError) {
        if let task = place[.task]?.stringValue, !AsyncTasks.services.contains(task) {
            throw .body(
                "no task has the service \"\(task)\"",
                hint: "expected one of \(AsyncTasks.services.joined(separator: ", "))")
        }
        let flask = (try? FlaskAPScheduler.document.get())?.operations ?? []
        let all = world.document.contract.operations + flask
        if let name = place[.operation]?.stringValue, !all.contains(where: { $0.id == name }) {
            let guess = Spelling.nearest(to: name, among: all.map(\.id)).map { "did you mean \($0)? " } ?? ""
            throw .body("unknown operation \"\(name)\"", hint: "\(guess)scheduler0-mock routes lists them")
        }
        let method = place[.method]?.stringValue
        let path = place[.path]?.stringValue
        let fitting = all.filter { Self.fits($0, method, path.map(PathPattern.init), place[.operation]?.stringValue) }
        if let fault, let effect, !fitting.isEmpty {
            let canMeet = fitting.contains { world.document.routes.byID[$0.id].map(effect.canMeet) ?? false }
            guard !canMeet || method == "OPTIONS" else { return }
            throw .body("where matches nothing: \(fault.name) never applies to such a request", hint: fault.sees)
        }
        guard fitting.isEmpty, !isOld(path) else { return }
        let call = [method, path, place[.operation]?.stringValue].compactMap(\.self).joined(separator: " ")
        let similar = Lookalike.find(method: method ?? "GET", path: path ?? "", among: all)
            .map { "\($0.operation.method) \($0.operation.pathTemplate)" }
        throw .body(
            "\(fault == nil ? "the filter" : "where") matches nothing: no API has \(call)",
            hint: similar.isEmpty
                ? "scheduler0-mock routes lists all calls" : "did you mean \(similar.joined(separator: ", "))?")
    }

    /// Whether the operation matches the method, the path and the operation ID. A nil argument matches any operation.
    private static func fits(
        _ operation: OpenAPIContract.Operation, _ method: String?, _ path: PathPattern?, _ name: String?
    ) -> Bool {
        if let name, name != operation.id { return false }
        // A browser may send a preflight to any path, but that request has no operation.
        if method == "OPTIONS" { return name == nil && path?.overlaps(operation.pathTemplate) ?? true }
        if let method, method != operation.method, method != "HEAD" || operation.method != "GET" { return false }
        return path?.overlaps(operation.pathTemplate) ?? true
    }

    /// Whether this is a legacy path, which the mock serves although the OpenAPI document lacks it.
    private func isOld(_ path: String?) -> Bool {
        guard let path else { return false }
        let prefix = Scheduler0.pathPrefix
        let current = OldPaths.current(prefix + path, prefix: prefix)
        return current.handlers != nil || current.path != prefix + path
    }
}

extension HTTPRequest {
    /// Whether the path fits a template such as `/jobs/{id}`.
    package func matches(template: String) -> Bool { PathPattern(HTTPRequest.apiPath(template)).overlaps(apiPath) }
}

extension World {
    /// Throws when `method`, `path` and `operation` together name no operation of any API.
    package func checkRequestFilter(_ filter: ControlValues) throws(ControlError) {
        try FaultReader(world: self).check(filter: filter)
    }
}
