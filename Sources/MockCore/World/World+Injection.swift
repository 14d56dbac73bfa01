import OpenAPIContract
package import WireJSON

/// The one fault that a sweep injects. Unlike the control API, this works during an advance: a webhook handler's
/// calls can fail too.
extension World {
    private static let injectedName = "sweep"

    /// Switches a fault of the catalogue on for one match, unless one is injected already.
    package func inject(_ fault: String, operation: String? = nil, after: Int = 0) {
        guard injected == nil, let entry = FaultEntry.all.first(where: { $0.name == fault }) else { return }
        var setting: JSONObject = ["fault": .string(fault), "times": 1, "after": .int(Int64(after))]
        if let operation, entry.conditions.contains(.operation) { setting["where"] = ["operation": .string(operation)] }
        // The redirect must lead back here, not to another server.
        if fault == "follower" { setting["leader"] = .string(baseURL) }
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
