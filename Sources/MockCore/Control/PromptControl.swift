import WireJSON

/// Handles `/prompts`, which scripts the responses of the AI endpoints.
package enum PromptControl {
    package static func getPrompts(_ request: ControlRequest) -> HTTPResponse {
        ControlResponse.json(request.scheduler0.prompts.json)
    }

    package static func setPrompts(_ request: ControlRequest) throws -> HTTPResponse {
        let script = PromptScript(request.body)
        try script.check()
        try change(to: script, request)
        return ControlResponse.json(script.json)
    }

    package static func forgetPrompts(_ request: ControlRequest) throws -> HTTPResponse {
        try change(to: .none, request)
        return ControlResponse.done
    }

    /// Each answer is a set-up of its own. One that the old script has too is not set up again.
    private static func change(to script: PromptScript, _ request: ControlRequest) throws {
        let (old, new) = (request.scheduler0.prompts.answers.map(\.json), script.answers.map(\.json))
        try request.access { db in try request.scheduler0.setPrompts(script, db) }
        func subject(_ answer: JSON) -> UnusedSetUp.Subject { .prompt(PromptRow(answer).pattern) }
        for answer in old where !new.contains(answer) {
            if new.isEmpty {
                request.engine.setUps.remove(subject(answer))
            } else {
                request.engine.setUps.replace(subject(answer))
            }
        }
        for answer in new where !old.contains(answer) {
            request.expectEffect(of: subject(answer), at: .prompt, promptRow: PromptRow(answer, addedTo: old))
        }
    }
}
