package import OpenAPIContract
import Scheduler0MockUserInput
package import WireJSON

/// The control API's OpenAPI document, `Control/control.json`, which defines its routes, parameters and bodies.
/// Requests are validated against it before they reach a handler.
package struct ControlDocument: Sendable {
    /// The exact contents of `control.json`.
    package var bytes: [UInt8] { Embedded.control }
    package let contract: OpenAPIDocument
    private let reader: ValueReader

    private static let embedded = Result { try ControlDocument() }

    /// The document compiled into this binary, read when it is first needed.
    package static var builtIn: ControlDocument {
        get throws(ControlError) { do { return try embedded.get() } catch { throw .ours(error) } }
    }

    private init() throws {
        let json = try JSON.parse(Embedded.control)
        contract = try OpenAPIDocument(proven: json)
        reader = ValueReader(document: json)
    }

    /// Finds the operation and validates its parameters and body. `call.path` is the part after `/__admin`.
    package func read(_ call: HTTPRequest) throws(ControlError) -> ControlCall {
        switch contract.match(method: call.method, path: call.path, form: .withoutServerPrefix) {
        case .unknownPath: throw unknownPath(call)
        case .methodNotAllowed(let allowed):
            throw .methodNotAllowed(call.method, allowed: allowed.contains("GET") ? allowed + ["HEAD"] : allowed)
        case .operation(let operation, let texts):
            return ControlCall(
                operation: operation, parameters: try parameters(of: operation, texts, call),
                body: try body(of: operation, call), rawBody: call.file.map(LongBody.file) ?? .bytes(call.body),
                host: call.header("Host"))
        }
    }

    /// Builds a request without parameters, from a body that was already validated as part of another request.
    package func call(_ method: String, _ path: String, validBody body: JSON?) throws(ControlError) -> ControlCall {
        guard case .operation(let operation, _) = contract.match(method: method, path: path, form: .withoutServerPrefix)
        else { throw unknownPath(HTTPRequest(method: method, path: path)) }
        return ControlCall(
            operation: operation, parameters: ControlValues([:]), body: ControlValues(body ?? .null),
            rawBody: .bytes(body?.serialized() ?? []))
    }

    /// Validates a value against the schema `name`. Error messages call the value `place`.
    func read(_ json: JSON, as name: String, at place: String = "") throws(ControlError) -> ControlValues {
        ControlValues(try reader.read(json, ["$ref": .string("#/components/schemas/\(name)")], at: place))
    }

    // MARK: Parts of a request

    private func parameters(
        of operation: OpenAPIContract.Operation, _ texts: [String: String], _ call: HTTPRequest
    ) throws(ControlError) -> ControlValues {
        let known = operation.parameters.filter { $0.location == .query }.map(\.name)
        for item in call.query where !known.contains(item.name) {
            throw .unknown("parameter", item.name, known: known)
        }
        for name in known where call.query.count(where: { $0.name == name }) > 1 {
            throw .body("the parameter \(name) is given twice", hint: "it takes only one value")
        }
        var values = JSONObject()
        for parameter in operation.parameters {
            let schema = reader.part(at: parameter.pointer)["schema"] ?? [:]
            let text = parameter.location == .path ? texts[parameter.name] : call.query(parameter.name)
            if let text {
                values.append(parameter.name, try reader.read(text: text, schema, at: parameter.name))
            } else if let standard = reader.standard(schema) {
                values.append(parameter.name, standard)
            } else if parameter.isRequired {
                throw reader.missing(parameter.name, schema)
            }
        }
        return ControlValues(.object(values))
    }

    private func body(of operation: OpenAPIContract.Operation, _ call: HTTPRequest) throws(ControlError)
        -> ControlValues
    {
        // The handler parses a long body itself, in parts.
        if operation.extensions["x-long-body"] == true, !call.body.isEmpty || call.file != nil {
            return ControlValues(.null)
        }
        let json: JSON
        do {
            json = call.body.isEmpty ? .null : try InputFile(bytes: call.body, name: "", kind: .controlBody).json()
        } catch {
            throw .body("the body cannot be read: \(error)")
        }
        guard let described = operation.requestBody, let content = described.content.first else {
            guard json.isNull || json == [:] else {
                throw .body("\(operation.method) \(operation.pathTemplate) takes no body", hint: "leave it out")
            }
            return ControlValues(.null)
        }
        let schema = reader.part(at: content.pointer)["schema"] ?? [:]
        if json.isNull, described.isRequired { throw reader.missing("the body", schema) }
        return ControlValues(try reader.read(json.isNull ? [:] : json, schema))
    }

    private func unknownPath(_ call: HTTPRequest) -> ControlError {
        let all = "GET /__admin/openapi.json lists all routes"
        let similar = Lookalike.find(method: call.method, path: call.path, among: contract.operations)
        let paths = similar.map(\.operation.pathTemplate).reduce(into: [String]()) { paths, path in
            if !paths.contains(path) { paths.append(path) }
        }
        let hint = paths.isEmpty ? all : "did you mean \(paths.map { "/__admin\($0)" }.joined(separator: ", "))? \(all)"
        return ControlError(status: 404, error: "unknown control API path /__admin\(call.path)", hint: hint)
    }
}

/// A control request that has been validated against the control API's OpenAPI document.
package struct ControlCall: Sendable {
    package let operation: OpenAPIContract.Operation
    /// The path and query parameters, with defaults for those that were omitted.
    package let parameters: ControlValues
    package let body: ControlValues
    /// The unparsed body, for operations whose body may be too large for memory (`x-long-body`).
    package let rawBody: LongBody
    /// The request's `Host`. A call from inside the process has none.
    package var host: String?
}
