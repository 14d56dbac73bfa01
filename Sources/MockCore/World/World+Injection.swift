import CivilTime
import OpenAPIContract
package import WireJSON

/// The fault or the quirks that a sweep injects. Unlike the control API, this works during an advance: a webhook
/// handler's requests can fail too.
extension World {
    private static let injectedName = "sweep"

    /// Switches a fault of the catalogue on for one match. Returns false if one is injected already.
    ///
    /// The fault's effect gets the flag `injected`, so that it can avoid changing what the test itself checks.
    @discardableResult
    package func inject(_ fault: String, _ parameters: JSONObject = [:], operation: String? = nil, after: Int = 0)
        -> Bool
    {
        guard injected == nil, let entry = FaultEntry.named(fault) else { return false }
        var values = entry.parameters
        var rule = FaultRule()
        for (key, value) in parameters { values[key] = value }
        values["injected"] = JSON.bool(true)
        // The redirect must lead back to this world, at an address that the client can reach.
        if fault == "follower" { values["leader"] = JSON.string(engine.addresses.latestURL) }
        if fault == "drip" { values["delay"] = JSON.string("PT0.001S") }
        (rule.times, rule.after) = (1, Int64(after))
        if let operation, entry.conditions.contains(.operation) { rule.place[.operation] = JSON.string(operation) }
        engine.faults.switchOn(
            ActiveFault(
                name: Self.injectedName, effect: entry.effect(ControlValues(.object(values))), rule: rule,
                setting: ["fault": .string(fault), "times": 1, "after": .int(rule.after)], since: engine.clock.latest))
        return true
    }

    package func endInjection() { if injected != nil { engine.faults.switchOff(Self.injectedName) } }

    private var injected: ActiveFault? { engine.faults.active.first { $0.name == Self.injectedName } }

    package var hasAppliedInjection: Bool { injected?.applied ?? 0 > 0 }

    /// Standing faults that only reword a successful response do not count, because they stage no failure.
    package var hasOtherFaults: Bool {
        engine.faults.active.contains { fault in
            fault.name != Self.injectedName
                && !(options.faults.contains(fault.name) && fault.effect is NewerResponseFault)
        }
    }

    /// Switches on extra quirks without storing them. A quirk that the user has switched off stays off.
    package func injectQuirks(_ quirks: Set<Quirk>) {
        let options = scheduler0.options
        let allowed = quirks.intersection(Profile.server.quirks).filter(scheduler0.expects)
        let wanted = options.chosenQuirks.union(allowed)
        guard wanted != shared.quirks else { return }
        shared.differences.quirks = wanted
        scheduler0.use(options)
    }

    /// The names of the quirks that the variant `real-server` does not change.
    package var fixedQuirks: [String] {
        let options = scheduler0.options
        let free = Profile.server.quirks.subtracting(options.chosenQuirks)
        let fixed = Quirk.allCases.filter { !$0.facts.isSwept || !free.contains($0) || !scheduler0.expects($0) }
        return fixed.map(\.name)
    }

    package var hasDeletedOtherJobs: Bool { scheduler0.quirkState.otherJobs.values.contains { !$0.deleted.isEmpty } }

    /// The operation ID of a request to either API, and its method and path template.
    package func route(of call: HTTPRequest) -> (operation: String, route: String)? {
        document.contract(serving: call.path).operation(of: call).map { ($0.id, "\($0.method) \($0.pathTemplate)") }
    }
}

extension Delivery {
    /// Returns this webhook with the named fault applied, if that fault changes or copies webhooks.
    package func changed(by fault: String) -> Delivery {
        var changed = self
        (FaultEntry.named(fault)?.defaultEffect as? WebhookChange)?.apply(&changed)
        return changed
    }
}

extension FaultEntry {
    /// The operations that this fault can affect; nil for a fault of runs or webhooks.
    package var operations: Set<String>? {
        if defaultEffect is UnfinishedTaskFault { return ["getAsyncTask"] }
        if kind == .task || defaultEffect is EarlyWebhookFault { return ["createJobs"] }
        guard conditions.contains(.operation), let document = try? APIDocument.builtIn.get() else { return nil }
        if let gate = defaultEffect as? any RequestFaultEffect {
            return Set(document.routes.byID.filter { gate.canMeet($0.value) }.keys)
        }
        let flask = (try? FlaskAPScheduler.document.get())?.operations ?? []
        return Set((document.contract.operations + flask).map(\.id))
    }
}
