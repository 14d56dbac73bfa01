import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
package import WireJSON

extension Recording {
    /// Reads a file. An error names the field that is missing or wrong.
    package init(_ json: JSON) throws(RecordingError) {
        guard json["format"]?.stringValue == Self.format else {
            throw RecordingError(description: "it is not a recording; save one with --save or GET /__admin/recording")
        }
        let file = Fields(json: json, place: "")
        let version = try file.number("version")
        guard version == Self.version else {
            throw RecordingError(
                description: "it has format version \(version); this program reads version \(Self.version)")
        }
        let revision = json["revision"] == .none ? 0 : try file.number("revision")
        var start = file["start"]
        if revision < 18 { start.json = OlderProfiles.upgrade(start: start.json, steps: json["steps"] ?? []) }
        self.init(world: try file.text("world"), options: try Self.options(start), began: try start.instant("wall"))
        isOfEarlierRelease = revision < Self.revision
        release = json["server"]?.stringValue ?? "0.1.0"
        awaitsSeed = start.json["awaitsSeed"] == true
        if start.json["lastDeliveryId"] != .none {
            lastDeliveryID = Int64(min(try start.number("lastDeliveryId"), 1 << 53))
        }
        do {
            checkpoint = try start.json["checkpoint"].map(CheckpointCoder(options: options, wall: began).checkpoint)
        } catch {
            let reason = (error as? ControlError)?.error ?? "\(error)"
            throw RecordingError(description: "it is damaged: in /start/checkpoint, \(reason)")
        }
        incomplete = json["incomplete"]?.stringValue
        for (index, step) in try file.read("steps", { $0.arrayValue }).enumerated() {
            steps.append(try Self.step(Fields(json: step, place: "/steps/\(index)")))
        }
        let starts = steps.map(\.order)
        let orders = (starts + steps.compactMap(\.response?.order)).sorted()
        guard try file.number("stepCount") == steps.count, orders == Array(orders.indices), starts == starts.sorted(),
            steps.allSatisfy({ $0.response?.order ?? .max > $0.order })
        else { throw RecordingError(description: "it is damaged: steps are missing or out of order") }
        upgradeSeeds(ofRevision: revision)
        upgradeSteps(ofRevision: revision)
        if revision < 18 { steps = steps.map(OlderProfiles.upgrade) }
    }

    private static func options(_ start: Fields) throws(RecordingError) -> WorldOptions {
        var options = try start.read("settings") {
            try? WorldOptions(recordedSettings: $0, chosen: start.json["chosenSettings"] ?? [:])
        }
        for (name, path) in WorldOptions.recordedTexts { options[keyPath: path] = try start.text(name) }
        options.baseURL = try start.read("baseUrl") {
            $0.stringValue.flatMap { $0.split(separator: "/").count > 1 ? $0 : nil }
        }
        if start.json["frozenAt"] != nil { options.clock = .frozen(try start.instant("frozenAt")) }
        options.forwardTo = start.json["forwardTo"]?.stringValue
        options.forwardPath = start.json["forwardPath"]?.stringValue
        options.faults = start.json.strings("faults")
        options.randomSeed = try start.read("randomSeed") { $0.stringValue.flatMap { UInt64($0) } }
        options.leaseTTL = try start.read("leaseTtl") { $0.stringValue.flatMap { Span(iso8601: $0) } }
        options.maxEvents = min(try start.number("maxEvents"), 1 << 40)
        options.seed = try start.read("seed") { seed -> WorldOptions.Seed? in
            if seed.objectValue != nil { return .document(seed, name: "the recording's seed") }
            if seed == "quickstart" { return .quickstart }
            return seed == "empty" ? .empty : nil
        }
        return options
    }

    private static func step(_ fields: Fields) throws(RecordingError) -> Step {
        var step = Step(
            action: try action(fields), order: try fields.number("order"), at: try fields.instant("at"),
            wall: try fields.instant("wall"))
        step.isContinued = fields.json["continued"] == true
        let response = fields["response"]
        guard !response.json.isNull else { return step }
        let outcome: DeliveryOutcome
        if let reason = response.json["error"]?.stringValue {
            outcome = .failed(reason: reason)
        } else {
            outcome = .answered(status: try response.number("status"))
        }
        step.response = Response(
            order: try response.number("order"), wall: try response.instant("wall"), outcome: outcome,
            body: try response.body(), fault: response.json["fault"]?.stringValue)
        return step
    }

    private static func action(_ fields: Fields) throws(RecordingError) -> Action {
        let request = fields["request"]
        switch try fields.text("kind") {
        case "tick": return .tick
        case "workerTimeout": return .workerTimeout
        case "variant":
            if fields.json["variant"] == "" { return .variant("") }
            return .variant(try fields.read("variant") { try? Variant(id: $0.stringValue ?? "", .builtIn).id })
        case "webhook":
            return .webhook(id: Int64(try request.number("id")), url: try request.text("url"), body: try request.body())
        case let kind:
            let target = try fields.read("kind") { _ in Target(rawValue: kind) }
            var call = HTTPRequest(
                method: try request.text("method"), path: try request.text("path"), query: try request.pairs("query"),
                headers: try request.pairs("headers"), body: try request.body())
            let query = call.query.map { "\(PercentEncoding.segment($0.name))=\(PercentEncoding.segment($0.value))" }
            call.target = call.path + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
            return .request(target, call)
        }
    }
}

/// Reads the fields of one object in the file. It keeps the object's JSON pointer for error messages.
private struct Fields {
    var json: JSON
    let place: String

    subscript(name: String) -> Fields { Fields(json: json[name] ?? .null, place: "\(place)/\(name)") }

    func read<Value>(_ name: String, _ convert: (JSON) -> Value?) throws(RecordingError) -> Value {
        if let value = json[name].flatMap(convert) { return value }
        throw RecordingError(description: "it is damaged: \(place)/\(name) is missing or invalid")
    }

    func text(_ name: String) throws(RecordingError) -> String { try read(name) { $0.stringValue } }

    func number(_ name: String) throws(RecordingError) -> Int {
        try read(name) { $0.intValue.flatMap { $0 >= 0 ? Int($0) : nil } }
    }

    func instant(_ name: String) throws(RecordingError) -> Instant {
        try read(name) { $0.stringValue.flatMap { Instant(rfc3339: $0) } }
    }

    func body() throws(RecordingError) -> [UInt8] {
        try read("body") { body -> [UInt8]? in
            if let text = body.stringValue { return Array(text.utf8) }
            return body["latin1"]?.stringValue?.unicodeScalars.map { UInt8(truncatingIfNeeded: $0.value) }
        }
    }

    func pairs(_ name: String) throws(RecordingError) -> [(name: String, value: String)] {
        try read(name) { list -> [(name: String, value: String)]? in
            let members = (list.arrayValue ?? []).flatMap { $0.objectValue?.members ?? [] }
            let pairs = members.compactMap { member in member.value.stringValue.map { (name: member.key, value: $0) } }
            return pairs.count == list.arrayValue?.count ? pairs : nil
        }
    }
}
