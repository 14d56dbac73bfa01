import WireJSON

/// Handles `/faults`, which lists faults and switches them on and off. Documented: product decisions, section 8.
package enum FaultControl {
    package static func listFaults(_ request: ControlRequest) -> HTTPResponse {
        let engine = request.engine
        return ControlResponse.json(["faults": engine.faults.json(at: engine.clock.latest)])
    }

    package static func listFaultCatalogue(_ request: ControlRequest) -> HTTPResponse {
        ControlResponse.json(["faults": .array(FaultEntry.all.map(\.json))])
    }

    package static func setFault(_ request: ControlRequest) throws -> HTTPResponse {
        try request.world.mustNotAdvance()
        let fault = try FaultReader(world: request.world).read(request.body, name: request.name)
        try change(request, adding: fault) { _ in false }
        return ControlResponse.json(fault.json(at: request.engine.clock.latest))
    }

    package static func addStandingFaults(_ request: ControlRequest) throws -> HTTPResponse {
        let world = request.world
        try world.mustNotAdvance()
        let names = request.body.json["standing"]?.arrayValue?.compactMap(\.stringValue) ?? []
        try FaultEntry.check(names: names)
        for name in names where !world.options.faults.contains(name) { world.options.faults.append(name) }
        try change(request, standing: world.options.faults) { _ in false }
        return ControlResponse.done
    }

    package static func endFault(_ request: ControlRequest) throws -> HTTPResponse {
        try request.world.mustNotAdvance()
        guard request.engine.faults.active.contains(where: { $0.name == request.name }) else {
            throw ControlError(
                status: 404, error: "no fault \"\(request.name)\" is on", hint: "GET /__admin/faults lists them")
        }
        try change(request) { $0.name == request.name }
        return ControlResponse.done
    }

    package static func endFaults(_ request: ControlRequest) throws -> HTTPResponse {
        let world = request.world
        try world.mustNotAdvance()
        let active = request.engine.faults.active.map(\.name)
        let kept = world.options.faults.filter(active.contains)
        try change(request, standing: kept) { _ in true }
        return ControlResponse.done
    }

    /// Changes and stores the faults. An untouched world stays untouched, so setting its clock still reloads the seed.
    ///
    /// - Parameter standing: The standing faults that must be on afterwards.
    static func change(
        _ request: ControlRequest, adding new: ActiveFault? = nil, standing: [String] = [],
        removing isRemoved: (ActiveFault) -> Bool
    ) throws {
        let isUntouched = request.world.isUntouched
        let before = request.engine.faults
        let ended = before.active.filter { isRemoved($0) || $0.name == new?.name }
        for fault in before.active where isRemoved(fault) { request.engine.faults.switchOff(fault.name) }
        if let new {
            request.engine.faults.switchOn(new)
            expectEffect(of: new, in: request.engine)
        }
        do {
            try request.transaction { db in
                try Raft(engine: request.engine, db: db).keepElections(of: ended)
                try request.world.switchOn(standing: standing, db)
                try request.engine.keepFaults(db)
            }
        } catch {
            request.engine.faults = before
            throw error
        }
        if isUntouched { request.world.noteSeeded() }
    }

    private static func expectEffect(of fault: ActiveFault, in engine: Engine) {
        let subject = UnusedSetUp.Subject.fault(fault.name)
        // A fault with a chance need not apply in every test.
        guard fault.setting["chance"] == .none,
            let entry = fault.setting["fault"]?.stringValue.flatMap(FaultEntry.named)
        else { return engine.setUps.replace(subject) }
        engine.setUps.add(
            UnusedSetUp(
                subject, setting: .object(fault.setting), awaiting: entry.occasion, rule: fault.rule, since: fault.since
            ))
    }
}
