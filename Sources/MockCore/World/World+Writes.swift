import OpenAPIContract
import WireJSON

/// Notes each write for an undo. Every request but a GET is a write, unless its operation is listed here.
extension World {
    /// The classifications, a calculation that stores nothing, and a worker's report.
    private static let exemptFromAPIs: Set = [
        "classifyPrompt", "classifyPromptIntent", "analyzeSuggestions", "analyzeConversation", "suggestSendTimes",
        "reportLocalExecutions",
    ]
    /// The calls of the clock, manual runs, and the calls whose effect an undo leaves in place.
    private static let exemptFromControl: Set = [
        "setClock", "advanceClock", "undoClock", "redoClock", "runJob", "resetWorld", "readSentence",
        "saveSnapshot",
        "forgetSnapshot", "setForwarding", "endForwarding", "unmuteJobs",
    ]

    /// Calls `serve`, and notes the request if it is a write that succeeds. A fault may yet replace the response.
    func notingWrite(_ request: APIRequest, _ serve: () -> HandlerResult) -> HandlerResult {
        guard history.notesWrites, !["GET", "HEAD", "OPTIONS"].contains(request.call.method),
            !Self.exemptFromAPIs.contains(request.operation?.id ?? "")
        else { return serve() }
        let isCommandRunning = isAdvancing || engine.deliveries.awaitsOutcomes || awaitedWebhooks > 0
        let result = serve()
        switch result {
        case .response(let response) where response.status >= 300: break
        // The operation of an old path is known only now.
        case .response(let response) where Self.exemptFromAPIs.contains(response.operationID ?? ""): break
        case .wait: break
        default:
            let isOfUser = !isCommandRunning || request.call.header("X-Mock-Viewer") != nil
            history.note("\(request.call.method) \(request.call.path.prefix(200))", isOfUser: isOfUser)
        }
        return result
    }

    /// Call this after a control call has succeeded. An application does not know the control API, so it is the user's.
    package func noteWrite(_ call: ControlCall) {
        let operation = call.operation
        guard history.notesWrites, operation.method != "GET", !Self.exemptFromControl.contains(operation.id) else {
            return
        }
        history.note("\(operation.method) /__admin\(call.path)", isOfUser: true)
    }
}

extension ControlCall {
    private static let storingNothing: Set = [
        "endAdvance", "readSentence", "setForwarding", "endForwarding", "forgetRequests",
    ]

    /// Whether it may change what `--database` keeps.
    package var changesStoredData: Bool {
        operation.method != "GET" && !body.flag("dryRun") && !Self.storingNothing.contains(operation.id)
    }

    var changesSnapshots: Bool { ["saveSnapshot", "forgetSnapshot"].contains(operation.id) }

    /// The path after `/__admin`.
    package var path: String {
        (parameters.json.objectValue ?? [:]).reduce(operation.pathTemplate) { path, parameter in
            let text = parameter.value.stringValue ?? parameter.value.text
            return path.replacing("{\(parameter.key)}", with: PercentEncoding.segment(text))
        }
    }
}
