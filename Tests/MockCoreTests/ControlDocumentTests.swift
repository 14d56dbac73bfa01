import MockCore
import OpenAPIContract
import Testing
import WireJSON

/// Checks the routing and validation that come from the control API's OpenAPI document.
@Suite struct ControlDocumentTests {
    /// MockServer handles the operations with these tags, so they cannot be tested here.
    private static let tagsOfTheServer: [JSON] = ["Server", "Logs", "Sweep"]
    /// These need a server: for another caller, to read a file, or to mask secrets.
    private static let operationsOfTheServer = [
        "endAdvance", "reloadSeed", "getForwarding", "getClockFollowers", "followClock",
    ]

    @Test func theDocumentParsesWithoutFindings() throws {
        let document = try OpenAPIDocument(parsing: ControlDocument.builtIn.bytes)
        #expect(document.findings == [])
        #expect(document.operations.count > 25)
    }

    /// Each operation must have a handler and accept the example bodies in the OpenAPI document.
    @Test func everyOperationAcceptsItsExamples() throws {
        let json = try JSON.parse(try ControlDocument.builtIn.bytes)
        for (path, item) in try #require(json["paths"]?.objectValue) {
            for (method, operation) in item.objectValue ?? [:] {
                let id = operation["operationId"]?.stringValue ?? ""
                guard !Self.tagsOfTheServer.contains(operation["tags"]?[0] ?? ""),
                    !Self.operationsOfTheServer.contains(id)
                else {
                    continue
                }
                let content = operation["requestBody"]?["content"]?["application/json"]
                let examples = content?["examples"]?.objectValue?.members.compactMap { $0.value["value"] }
                for example in examples.map({ $0.map(Optional.some) }) ?? [nil] {
                    let test = try TestWorld()
                    let target = path.dropFirst().replacing("{id}", with: "456").replacing("{name}", with: "a")
                        .replacing("{requestId}", with: "b")
                    let call = HTTPRequest(
                        method: method.uppercased(), path: "/\(target)", body: example?.serialized() ?? [])
                    let answer = test.world.control(try ControlDocument.builtIn.read(call), wall: test.wall)
                    guard case .response(let response) = answer else { continue }
                    #expect(
                        response.status != 400 && response.status != 500,
                        "\(id) \(example?.text ?? ""): \(response.text)")
                }
            }
        }
    }

    @Test(arguments: [
        ("GET", "clok", "did you mean /__admin/clock? "), ("GET", "job/1/schedule", "/__admin/jobs/{id}/schedule? "),
        ("PUT", "snapshot/before", "/__admin/snapshots/{name}? "),
        ("POST", "advance", "/__admin/clock/advance? "),
        ("GET", "frobnicate", "GET /__admin/openapi.json lists all routes"),
    ])
    func aMisspeltPathGetsASuggestion(_ method: String, _ path: String, _ hint: String) throws {
        let response = try TestWorld().control(method, path)
        #expect(response.status == 404)
        #expect(response.json["error"] == .string("unknown control API path /__admin/\(path)"))
        #expect(response.json["hint"]?.stringValue?.contains(hint) == true, "\(response.text)")
    }

    @Test func aMisspeltFieldOrParameterGetsASuggestion() throws {
        let test = try TestWorld()
        let member = test.control("PUT", "clock", ["mode": "frozen", "nwo": "2026-01-01T00:00:00Z"])
        #expect(member.json["hint"] == "did you mean now? expected one of mode, now, rate")
        let parameter = test.control("GET", "jobs/1/schedule", query: [(name: "cuont", value: "3")])
        #expect(
            parameter.json == [
                "error": "unknown parameter \"cuont\"", "hint": "did you mean count? expected one of count",
            ])
    }

    @Test func parametersAndBodiesAreValidatedAgainstTheDocument() throws {
        let test = try TestWorld()
        func error(_ method: String, _ path: String, _ body: JSON? = nil, count: String? = nil) -> JSON? {
            let response = test.control(method, path, body, query: count.map { [(name: "count", value: $0)] } ?? [])
            return response.status == 400 ? response.json["error"] : nil
        }
        #expect(error("GET", "jobs/1/schedule", count: "0") == "count 0 is not a number from 1 to 1000")
        #expect(error("GET", "jobs/one/schedule") == "id \"one\" is not the id of a job")
        #expect(error("PUT", "clock") == "the body is missing: an object with mode, now, rate")
        #expect(error("PUT", "state") == "the body is missing: an object")
        #expect(error("POST", "reset", ["seed": "x"]) == "POST /reset takes no body")
        #expect(error("POST", "reset", [:]) == nil)
    }
}
