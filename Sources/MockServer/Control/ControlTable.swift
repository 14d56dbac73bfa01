import MockCore
import OpenAPIContract
import WireJSON

/// Every operation of the control API, by its ID in `control.json`. HTTP, `WorldHandle` and replay all dispatch here.
enum ControlTable {
    private static let operations: [String: ControlOperation] = [
        // The server
        "getHealth": .init(.server(ServerControl.health)),
        "getControlDocument": .init(.server(ServerControl.document)),
        "getCertificateAuthority": .init(.server(ServerControl.certificateAuthority)),
        "getWebhookHosts": .init(.server(ServerControl.webhookHosts)),
        "listWorlds": .init(.server(ServerControl.listWorlds)),
        "dropWorld": .init(.server(ServerControl.dropWorld)),
        "listenToEvents": .init(.server(ServerControl.listen)),

        // Test runners
        "beginTest": .init(.server(TestControl.begin)),
        "loadTestSeed": .init(.server(TestControl.loadSeed)),
        "resolveTestSettings": .init(.server(TestControl.settings)),
        "judgeTest": .init(.server(TestVerdict.respond)),
        "reportHandlerError": .init(.server(TestVerdict.noteHandlerError)),
        "beginTeardown": .init(.server(TestVerdict.beginTeardown)),
        "checkDecoded": .init(.server(DecodedCheck.respond)),
        "getTestReport": .init(.server(TestControl.testReport)),
        "getTestSummary": .init(.server(TestSummary.respond)),
        "endTest": .init(.server(TestControl.end)),
        "startReport": .init(.server(TestControl.startReport)),
        "getReport": .init(.server(TestControl.serverReport)),
        "takeReports": .init(.server(SharedWorldControl.takeReports)),
        "setAlias": .init(.server(SharedWorldControl.setAlias)),
        "removeAlias": .init(.server(SharedWorldControl.removeAlias)),
        "getLogin": .init(.core(SettingsControl.getLogin), isObserved: false),

        // The clock
        "getClock": .init(.core(ClockControl.getClock), .readsClock),
        "setClock": .init(.core(ClockControl.setClock), .setsClock, loadsSeed: false),
        "advanceClock": .init(.core(ClockControl.advanceClock), .advancesClock),
        "getClockHistory": .init(.core(ClockControl.getClockHistory), isObserved: false),
        "undoClock": .init(.world(WorldControl.undo), isRecorded: false, event: "clock"),
        "redoClock": .init(.world(WorldControl.redo), isRecorded: false, event: "clock"),
        "listAdvancedJobs": .init(.core(ClockControl.listAdvancedJobs), isObserved: false),
        "endAdvance": .init(.world(WorldControl.endAdvance)),
        "getClockFollowers": .init(.turn(OtherClock.show), isObserved: false),
        "followClock": .init(.server(ClockFollowers.follow)),

        // Jobs
        "listAllJobs": .init(.core(JobListControl.listAllJobs)),
        "showJob": .init(.core(JobListControl.showJob)),
        "makeJob": .init(.core(JobListControl.makeJob), event: "job"),
        "changeJob": .init(.core(JobListControl.changeJob), event: "job"),
        "deleteJob": .init(.core(JobListControl.deleteJob), event: "job"),
        "runJob": .init(.core(JobControl.runJob), .runsJob, event: "job"),
        "explainJob": .init(.core(JobControl.explainJob)),
        "listSchedule": .init(.core(JobControl.listSchedule)),
        "getTimeline": .init(.core(TimelineControl.getTimeline), isRecorded: false),
        "readSentence": .init(.core(SentenceControl.readSentence)),

        // Executors and sinks
        "listLocalExecutors": .init(.core(JobControl.listLocalExecutors)),
        "getOutcomes": .init(.core(OutcomeControl.getOutcomes)),
        "setOutcomes": .init(.core(OutcomeControl.setOutcomes)),
        "forgetOutcomes": .init(.core(OutcomeControl.forgetOutcomes)),
        "getSink": .init(.core(SinkControl.getSink), .usesSink),
        "setSinkAnswers": .init(.core(SinkControl.setSinkAnswers), .usesSink),
        "forgetSink": .init(.core(SinkControl.forgetSink), .usesSink),
        "getForwarding": .init(.turn(ForwardingOverview.show), isObserved: false),
        "setForwarding": .init(.core(ForwardingControl.setForwarding), .setsForwarding),
        "endForwarding": .init(.core(ForwardingControl.endForwarding), .setsForwarding),
        "unmuteJobs": .init(.core(StateControl.unmuteJobs)),

        // Faults
        "listFaults": .init(.core(FaultControl.listFaults)),
        "listFaultCatalogue": .init(.core(FaultControl.listFaultCatalogue), isRecorded: false),
        "setFault": .init(.core(FaultControl.setFault), event: "fault"),
        "addStandingFaults": .init(.core(FaultControl.addStandingFaults), event: "fault"),
        "endFault": .init(.core(FaultControl.endFault), event: "fault"),
        "endFaults": .init(.core(FaultControl.endFaults), event: "fault"),

        // Tasks, prompts and Flask-APScheduler's functions
        "getTasks": .init(.core(TaskControl.getTasks)),
        "setTaskPace": .init(.core(TaskControl.setTaskPace), event: "task"),
        "moveTask": .init(.core(TaskControl.moveTask), event: "task"),
        "getPrompts": .init(.core(PromptControl.getPrompts)),
        "setPrompts": .init(.core(PromptControl.setPrompts)),
        "forgetPrompts": .init(.core(PromptControl.forgetPrompts)),
        "listFunctionCalls": .init(.core(FunctionControl.listFunctionCalls)),
        "getFunction": .init(.core(FunctionControl.getFunction)),
        "setFunction": .init(.core(FunctionControl.setFunction)),
        "forgetFunction": .init(.core(FunctionControl.forgetFunction)),

        // Logs
        "listRequests": .init(.world(RequestLog.list), isRecorded: false),
        "getRequest": .init(.turn(RequestLog.find), isRecorded: false),
        "getRequestsAsHAR": .init(.world(RequestLog.archive), isRecorded: false),
        "forgetRequests": .init(.turn(RequestLog.clear)),
        "listDeliveries": .init(.world(DeliveryLog.list), isRecorded: false),
        "listFailedRuns": .init(.turn(FailedWebhooks.list), isRecorded: false),
        "listPendingDeliveries": .init(.turn(PendingDeliveries.list), isObserved: false),
        "listFailures": .init(.turn(FailureLog.list), isObserved: false),
        "getDelivery": .init(.turn(DeliveryLog.find), isRecorded: false),
        "sendDelivery": .init(.world(DeliveryLog.sendAgain)),
        "listDifferences": .init(.core(StateControl.listDifferences), isRecorded: false),
        "getRecording": .init(.world(Recorder.export), isObserved: false),

        // The whole world
        "resetWorld": .init(.world(WorldControl.reset), .resets, loadsSeed: false, event: "clock"),
        "reloadSeed": .init(.world(SeedControl.reload), .resets, isRecorded: false, loadsSeed: false, event: "clock"),
        "getQuota": .init(.core(SettingsControl.getQuota), isRecorded: false),
        "getSettings": .init(.core(SettingsControl.getSettings)),
        "setSettings": .init(.core(SettingsControl.setSettings), loadsSeed: false, event: "clock"),
        "listResources": .init(.turn(ResourceList.list), isRecorded: false),
        "getState": .init(.core(StateControl.getState), isRecorded: false),
        "setState": .init(.world(WorldControl.loadState), .replacesState, event: "clock"),
        "listSnapshots": .init(.core(SnapshotControl.listSnapshots)),
        "saveSnapshot": .init(.core(SnapshotControl.saveSnapshot), event: "clock"),
        "forgetSnapshot": .init(.core(SnapshotControl.forgetSnapshot), event: "clock"),
        "restoreSnapshot": .init(.core(SnapshotControl.restoreSnapshot), event: "clock"),

        // The sweep
        "beginSweepRun": .init(.turn(SweepControl.beginRun), isObserved: false),
        "getSweepProgress": .init(.turn(SweepControl.progress), isObserved: false),
        "endSweepRun": .init(.turn(SweepControl.endRun), isObserved: false),
        "reportFirstFailure": .init(.turn(SweepControl.noteFailure), isObserved: false),
        "reportFailedSelfCheck": .init(.turn(SweepControl.noteFailedSelfCheck), isObserved: false),
        "reportDependency": .init(.turn(SweepControl.noteDependency), isObserved: false),
        "planSweep": .init(.server(SweepControl.plan)),
        "judgeSweepVariant": .init(.server(SweepControl.judge)),
        "findSecretOptions": .init(.server(SweepControl.findSecrets)),
        "summarizeSweep": .init(.server(SweepControl.summarize)),
    ]

    /// Lists the mismatches between this table and `control.json`. A server starts only if there are none.
    static func mismatches(with document: ControlDocument) -> [String] {
        let documented = document.contract.operations
        var found = Set(operations.keys).subtracting(documented.map(\.id)).map { "\($0) is not in control.json" }
        for operation in documented {
            guard let row = operations[operation.id] else {
                found.append("\(operation.id) is not in ControlTable")
                continue
            }
            if row.properties.movesClock != (operation.extensions["x-moves-clock"] == true) {
                found.append("x-moves-clock of \(operation.id) disagrees with its effect in ControlTable")
            }
        }
        return found.sorted()
    }

    static func operation(of call: ControlCall) throws -> ControlOperation {
        guard let found = operations[call.operation.id] else {
            throw WorldError.noHandler(operation: call.operation.id)
        }
        return found
    }

    /// Handles a control request. Its world is created if the operation needs one.
    static func dispatch(
        _ call: ControlCall, headers: Headers = [], world name: WorldName, of worlds: Worlds
    ) async -> HTTPResponse {
        do {
            var operation = try operation(of: call)
            let effect = operation.properties.effect
            // The commands and the web UI send this header. Their reads would otherwise fill most of a recording.
            if headers["X-Mock-Viewer"] != nil, call.operation.method == "GET" || call.body.flag("dryRun") {
                operation.properties.isRecorded = false
            }
            if case .server(let run) = operation.handler {
                return try await run(ServerCall(call: call, headers: headers, name: name, worlds: worlds))
            }
            // The suite replaces its world's data at once. Until then, the seed's jobs could call the application.
            let world = try await worlds.open(name, awaitsSeed: effect == .setsClock || name.isOfContractSuite)
            // This thread also serves other connections, so only quick work may run on it.
            let isQuick = effect == .resets && worlds.loadsSeedQuickly && world.actor.lane == nil
            if isQuick { return await operation.run(call, in: world) }
            return await LongWork.run { [operation] in await operation.run(call, in: world) }
        } catch {
            return .control(error: error)
        }
    }
}
