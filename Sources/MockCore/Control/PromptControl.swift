import WireJSON

/// Handles `/prompts`, which scripts the responses of the AI endpoints.
enum PromptControl {
    static let handlers: [String: ControlHandler] = [
        "getPrompts": { ControlResponse.json($0.scheduler0.prompts.json) },
        "setPrompts": { request in
            let script = PromptScript(request.body)
            try script.check()
            try request.access { db in try request.scheduler0.setPrompts(script, db) }
            return ControlResponse.json(script.json)
        },
        "forgetPrompts": { request in
            try request.access { db in try request.scheduler0.setPrompts(.none, db) }
            return ControlResponse.done
        },
    ]
}
