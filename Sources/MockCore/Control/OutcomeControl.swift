import WireJSON

/// Handles `/executors/<id>/outcomes`, which scripts the outcomes of an executor's runs.
package enum OutcomeControl {
    package static func getOutcomes(_ request: ControlRequest) throws -> HTTPResponse {
        try scripted(request) { _ in }
    }

    package static func setOutcomes(_ request: ControlRequest) throws -> HTTPResponse {
        try scripted(request) { db in
            try OutcomeScript.store(request.body.json, executor: request.id, db)
            request.scheduler0.hasScripts = true
            var rule = FaultRule()
            rule.place[.executor] = .int(request.id)
            let onlySucceeds = OutcomeScript.onlySucceeds(request.body)
            request.expectEffect(of: .outcomes(executor: request.id), at: .run, rule: rule, onlySucceeds: onlySucceeds)
        }
    }

    package static func forgetOutcomes(_ request: ControlRequest) throws -> HTTPResponse {
        _ = try scripted(request) { db in
            try OutcomeScript.remove(executor: request.id, db)
            request.engine.setUps.remove(.outcomes(executor: request.id))
        }
        return ControlResponse.done
    }

    /// Applies `change`, and returns the script with the number of outcomes that have been used.
    private static func scripted(_ request: ControlRequest, _ change: (Database) throws -> Void) throws -> HTTPResponse
    {
        try request.access { db in
            guard try OutcomeScript.canScript(executor: request.id, db) else {
                throw ControlError.missing("executor \(request.id)", hint: "GET /api/v1/executors lists them")
            }
            try change(db)
            guard let (script, position) = try OutcomeScript.find(executor: request.id, db) else {
                return ControlResponse.json(["outcomes": [], "then": "live", "used": 0])
            }
            return ControlResponse.json([
                "outcomes": script["outcomes"] ?? [], "then": script["then"] ?? .string(OutcomeScript.usual),
                "used": .int(position),
            ])
        }
    }
}
