package import CivilTime
import OpenAPIContract
package import WireJSON

/// The fault or the quirks that a sweep injects. Unlike the control API, this works during an advance: a webhook handler's
/// calls can fail too.
extension World {
    private static let injectedName = "sweep"

    /// Switches a fault of the catalogue on for one match, unless one is injected already.
    package func inject(_ fault: String, operation: String? = nil, after: Int = 0, retryAfter: Int64? = nil) {
        guard injected == nil, let entry = FaultEntry.all.first(where: { $0.name == fault }) else { return }
        var setting: JSONObject = ["fault": .string(fault), "times": 1, "after": .int(Int64(after))]
        if let operation, entry.conditions.contains(.operation) { setting["where"] = ["operation": .string(operation)] }
        // The redirect must lead back here, not to another server.
        if fault == "follower" { setting["leader"] = .string(baseURL) }
        if let retryAfter { setting["retryAfter"] = .int(retryAfter) }
        if fault == "drip" { setting["delay"] = "PT0.001S" }
        do {
            let active = try FaultReader(world: self).read(ControlValues(.object(setting)), name: Self.injectedName)
            engine.faults.switchOn(active)
        } catch {
            failures.append("cannot inject \(fault): \(error.error)")
        }
    }

    package func endInjection() { if injected != nil { engine.faults.switchOff(Self.injectedName) } }

    private var injected: ActiveFault? { engine.faults.active.first { $0.name == Self.injectedName } }

    package var hasAppliedInjection: Bool { injected?.applied ?? 0 > 0 }

    package var hasOtherFaults: Bool { engine.faults.active.contains { $0.name != Self.injectedName } }

    /// Switches quirks on beside the world's own, without storing them. One that the user has switched off stays off.
    package func injectQuirks(_ quirks: Set<Quirk>) {
        let options = scheduler0.options
        let wanted = options.chosenQuirks.union(quirks.filter { options.quirks[$0.name] != false })
        guard wanted != shared.quirks else { return }
        shared.quirks = wanted
        scheduler0.use(options)
    }

    /// The names of the quirks that ``injectQuirks(_:)`` cannot change.
    package var fixedQuirks: [String] {
        let options = scheduler0.options, chosen = options.chosenQuirks
        return Quirk.allCases.filter { chosen.contains($0) || options.quirks[$0.name] == false }.map(\.name)
    }

    package var newestJobID: Int64? {
        try? engine.store.access { db in try DueWebhook(api: scheduler0, db: db).newestJobID() }
    }

    /// The webhook that a job newer than `jobID` will send within `span`. Its ID is 0, and the world does not await it.
    package func dueWebhook(ofJobAfter jobID: Int64, within span: Span) -> Delivery? {
        try? engine.store.access { db in try DueWebhook(api: scheduler0, db: db).first(after: jobID, within: span) }
    }

    /// The highest of the delivery's jobs.
    package func retryMax(of delivery: Delivery) -> Int64 {
        let jobs = try? engine.store.access { db in
            try delivery.cause.jobs.compactMap(\.intValue).compactMap {
                try StoredJob.find($0, in: db, evenDeleted: true)
            }
        }
        return jobs?.map { $0.retryMax }.max() ?? 0
    }

    /// The operation that a call of either API asks for, and its method and path template.
    package func route(of call: HTTPRequest) -> (operation: String, route: String)? {
        document.contract(serving: call.path).operation(of: call).map { ($0.id, "\($0.method) \($0.pathTemplate)") }
    }

    /// Whether the world holds anything but its seed.
    package var differsFromSeed: Bool { !isUntouched }

    /// The state document; nil when it is longer than `limit` bytes.
    package func stateDocument(limit: Int) throws -> JSON? {
        let stream = try StateStream(self)
        var bytes: [UInt8] = []
        while bytes.count <= limit, let piece = try stream.next() { bytes += piece }
        return bytes.count <= limit ? try JSON.parse(bytes) : nil
    }
}

extension FaultEntry {
    /// The operations that this fault can affect; nil for a fault of runs or webhooks.
    package var operations: Set<String>? {
        if kind == .task { return ["createJobs"] }
        guard conditions.contains(.operation), let document = try? APIDocument.builtIn.get() else { return nil }
        if let gate = effect(ControlValues(.object(parameters))) as? any RequestFaultEffect {
            return Set(document.routes.byID.filter { gate.canMeet($0.value) }.keys)
        }
        let flask = (try? FlaskAPScheduler.document.get())?.operations ?? []
        return Set((document.contract.operations + flask).map(\.id))
    }
}
