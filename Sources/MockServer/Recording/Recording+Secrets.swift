import MockCore
import Scheduler0MockSecrets
import Scheduler0MockUserInput
import WireJSON

extension Recording {
    /// The mock sets these fields of `start`, so they stay as they are even if one happens to contain a secret's text.
    private static let ownFields = [
        "wall", "frozenAt", "address", "baseUrl", "randomSeed", "leaseTtl", "maxEvents", "lastDeliveryId",
        "omittedSteps",
    ]

    /// The start and the steps with stand-ins for the user's secrets.
    func withoutSecrets(start: JSONObject) -> (start: JSONObject, steps: [Step]) {
        let steps = steps.map(\.withParsedSeed)
        let standIns = StandIns()
        let supplied = standIns.collector(isSupplied: true)
        let generated = standIns.collector(isSupplied: false)
        _ = Self.rewritten(start, by: supplied)
        for step in steps { _ = step.rewritten(supplied: supplied, generated: generated) }
        guard !standIns.isEmpty else { return (start, steps) }
        let walk = standIns.replacer
        return (
            Self.rewritten(start, by: walk), steps.map { $0.withoutLabels.rewritten(supplied: walk, generated: walk) }
        )
    }

    private static func rewritten(_ start: JSONObject, by walk: SecretWalk) -> JSONObject {
        var result = start
        for (name, value) in start where !ownFields.contains(name) {
            if let text = value.stringValue {
                result[name] = .string(walk.rewrite(text, as: SecretName(name.utf8)))
            } else {
                // Only a secret that spans JSON's own punctuation can break it; the file then reads as damaged.
                result[name] = try? JSON.parse(walk.rewrite(value.serialized(escapingHTML: false)))
            }
        }
        return result
    }
}

extension Recording.Action {
    var loadsSeed: Bool { isControl("PUT", "/state") }
    var listsJobs: Bool { isControl("GET", "/jobs") }

    private func isControl(_ method: String, _ path: String) -> Bool {
        if case .request(.control, let request) = self {
            request.method == method && request.path == path
        } else {
            false
        }
    }
}

extension Recording.Step {
    /// The step with its seed converted to JSON. In YAML, UTF-16 or a comment, a secret could not be replaced reliably.
    fileprivate var withParsedSeed: Self {
        guard action.loadsSeed, case .request(_, var request) = action else { return self }
        let seed = try? request.body.withUnsafeBytes { try InputText.decoding($0, as: .seed) { try $0.json() } }
        request.body = seed?.serialized(escapingHTML: false) ?? Array("{ a seed that could not be parsed".utf8)
        var step = self
        step.action = .request(.control, request)
        return step
    }

    /// A job's label quotes pieces of its data, in which a secret cannot be recognised.
    fileprivate var withoutLabels: Self {
        guard action.listsJobs, var list = (try? JSON.parse(response?.body ?? []))?.objectValue,
            let jobs = list["jobs"]?.arrayValue
        else { return self }
        list["jobs"] = .array(jobs.map { .object(JSONObject(($0.objectValue ?? [:]).filter { $0.key != "label" })) })
        var step = self
        step.response?.body = JSON.object(list).serialized()
        return step
    }

    /// Rewrites the texts that came from outside with `supplied`, and those that the mock produced with `generated`.
    fileprivate func rewritten(supplied: SecretWalk, generated: SecretWalk) -> Self {
        var step = self
        var responder = generated
        switch action {
        case .request(let target, let request):
            let query = request.query.map { name, value in
                (name: name, value: supplied.rewrite(value, as: SecretName(name.utf8, isInQuery: true)))
            }
            let headers = request.headers.map { name, value in
                (name: name, value: supplied.rewrite(value, as: SecretName(name.utf8)))
            }
            let rewritten = HTTPRequest(
                method: request.method, path: supplied.rewrite(request.path), query: query, headers: headers,
                body: supplied.rewrite(request.body))
            step.action = .request(target, rewritten)
        case .webhook(let id, let url, let body):
            step.action = .webhook(id: id, url: generated.rewrite(url), body: generated.rewrite(body))
            responder = supplied
        case .tick, .workerTimeout, .variant: break
        }
        if let body = response?.body { step.response?.body = responder.rewrite(body) }
        return step
    }
}
