import CivilTime
import MockCore
package import WireJSON

extension Recording {
    static let format = "scheduler0-mock-recording"
    static let version: Int64 = 1

    /// The contents of the file, with the user's secrets replaced.
    package var json: JSON {
        var start = self.start
        if let checkpoint {
            let coder = CheckpointCoder(options: options, wall: began)
            let restored = Set(steps.compactMap(\.action.restoredSnapshot))
            do { start["checkpoint"] = try coder.json(checkpoint, restored: restored) } catch {
                return Recording(world: world, options: options, began: began, incomplete: "\(error)").json
            }
        }
        return file(start: start)
    }

    private func file(start unmasked: JSONObject) -> JSON {
        let (start, steps) = withoutSecrets(start: unmasked)
        return [
            "format": .string(Self.format), "version": .int(Self.version), "server": .string(mockServerVersion),
            "revision": .int(Int64(Self.revision)), "world": .string(world),
            "incomplete": incomplete.map(JSON.string) ?? .null,
            "stepCount": .int(Int64(steps.count)), "start": .object(start),
            "steps": .array(steps.enumerated().map { Self.json($0.element, number: $0.offset + 1) }),
        ]
    }

    private var start: JSONObject {
        var object = JSONObject()
        object["wall"] = .string(began.rfc3339())
        if case .frozen(let instant) = options.clock { object["frozenAt"] = .string(instant.rfc3339()) }
        if omittedSteps > 0 { object["omittedSteps"] = .int(Int64(omittedSteps)) }
        if awaitsSeed { object["awaitsSeed"] = true }
        if lastDeliveryID > 0 { object["lastDeliveryId"] = .int(lastDeliveryID) }
        object["settings"] = options.recordedSettings
        object["chosenSettings"] = options.chosenSettings
        for (name, path) in WorldOptions.recordedTexts { object[name] = .string(options[keyPath: path]) }
        if let origin = options.forwardTo { object["forwardTo"] = .string(origin) }
        if let path = options.forwardPath { object["forwardPath"] = .string(path) }
        if !options.faults.isEmpty { object["faults"] = .array(options.faults.map(JSON.string)) }
        object["randomSeed"] = .string(String(options.randomSeed))
        object["leaseTtl"] = .string(options.leaseTTL.iso8601)
        object["maxEvents"] = .int(Int64(options.maxEvents))
        switch options.seed {
        case .quickstart: object["seed"] = "quickstart"
        case .empty: object["seed"] = "empty"
        case .document(let document, _): object["seed"] = document
        }
        return object
    }

    private static func json(_ step: Step, number: Int) -> JSON {
        var object: JSONObject = [
            "step": .int(Int64(number)), "kind": "tick", "order": .int(Int64(step.order)),
            "at": .string(step.at.rfc3339()), "wall": .string(step.wall.rfc3339()),
        ]
        switch step.action {
        case .request(let target, let call):
            object["kind"] = .string(target.rawValue)
            object["request"] = [
                "method": .string(call.method), "path": .string(call.path), "query": json(pairs: call.query),
                "headers": json(pairs: call.headers), "body": json(body: call.body),
            ]
        case .webhook(let id, let url, let body):
            object["kind"] = "webhook"
            object["request"] = ["id": .int(id), "url": .string(url), "body": json(body: body)]
        case .variant(let id):
            object["kind"] = "variant"
            object["variant"] = .string(id)
        case .workerTimeout: object["kind"] = "workerTimeout"
        case .tick: break
        }
        if step.isContinued { object["continued"] = true }
        guard let response = step.response else { return .object(object) }
        var fields: JSONObject = ["order": .int(Int64(response.order)), "wall": .string(response.wall.rfc3339())]
        if case .answered(let status) = response.outcome {
            fields["status"] = .int(Int64(status))
        } else {
            fields["error"] = .string(response.outcome.description)
        }
        if let fault = response.fault { fields["fault"] = .string(fault) }
        fields["body"] = json(body: response.body)
        object["response"] = .object(fields)
        return .object(object)
    }

    /// Writes a list and not an object, because a name may be repeated.
    private static func json(pairs: [(name: String, value: String)]) -> JSON {
        .array(pairs.map { [$0.name: .string($0.value)] })
    }

    /// Writes UTF-8 as a string, and any other body as `{"latin1": …}` with one character for each byte.
    private static func json(body: [UInt8]) -> JSON {
        if let text = String(validating: body, as: UTF8.self) { return .string(text) }
        return ["latin1": .string(String(String.UnicodeScalarView(body.map { Unicode.Scalar($0) })))]
    }
}

extension WorldOptions {
    static var recordedTexts: [(name: String, path: WritableKeyPath<WorldOptions, String>)] {
        [
            ("username", \.operatorUsername), ("password", \.operatorPassword), ("address", \.address),
            ("baseUrl", \.baseURL),
        ]
    }
}
