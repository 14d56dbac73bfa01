import WireJSON

/// Handles `/prompts`, which scripts the responses of the AI endpoints.
package enum PromptControl {
    package static func getPrompts(_ request: ControlRequest) -> HTTPResponse {
        ControlResponse.json(request.scheduler0.prompts.json)
    }

    package static func setPrompts(_ request: ControlRequest) throws -> HTTPResponse {
        let script = PromptScript(request.body)
        try script.check()
        try request.access { db in try request.scheduler0.setPrompts(script, db) }
        return ControlResponse.json(script.json)
    }

    package static func forgetPrompts(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in try request.scheduler0.setPrompts(.none, db) }
        return ControlResponse.done
    }
}
