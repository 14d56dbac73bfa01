import CivilTime
import WireJSON

/// Handles `/functions`, which stubs the functions of Flask-APScheduler's jobs and lists their calls.
package enum FunctionControl {
    package static func listFunctionCalls(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in ControlResponse.json(.object(try calls(of: nil, request, db))) }
    }

    package static func getFunction(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in try overview(request, db) }
    }

    package static func setFunction(_ request: ControlRequest) throws -> HTTPResponse {
        let behaviour = FunctionBehaviour(request.body)
        return try request.access { db in
            let onlySucceeds = behaviour.result == .success && behaviour.delay == .zero
            try request.world.flask.setFunction(request.name, behaviour, db)
            request.expectEffect(of: .function(request.name), at: .functionCall, onlySucceeds: onlySucceeds)
            return try overview(request, db)
        }
    }

    package static func forgetFunction(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in try request.world.flask.forgetFunction(request.name, db) }
        request.engine.setUps.remove(.function(request.name))
        return ControlResponse.done
    }

    private static func overview(_ request: ControlRequest, _ db: Database) throws -> HTTPResponse {
        var object = (request.world.flask.behaviours[request.name] ?? .usual).json.objectValue ?? [:]
        for (key, value) in try calls(of: request.name, request, db) { object[key] = value }
        return ControlResponse.json(.object(object))
    }

    private static func calls(of name: String?, _ request: ControlRequest, _ db: Database) throws -> JSONObject {
        try request.world.flask.callLog(of: name, limit: request.parameters.number("limit") ?? 100, db)
    }
}
