import CivilTime
import OpenAPIContract
import WireJSON

extension Scheduler0: MockedAPI {
    static let title = "Scheduler0"
    static let pathPrefix = "/api/v1"
    static let hasMovablePrefix = false
    static let allowsUnusedBodies = false
    static let jobIDPrefix = ""
    static let wrapsResults = true
    static var contract: OpenAPIDocument { get throws { try APIDocument.builtIn.get().contract } }
    static var documentBytes: [UInt8] { Embedded.openapi }

    static func parse(_ body: [UInt8]) throws(JSONError) -> JSON { try JSON.parse(body) }

    var name: APIName { .scheduler0 }

    func errorResponse(_ message: String, status: Int) -> HTTPResponse { .failure(.string(message), status: status) }

    func clockChanged(from before: Instant, _ db: Database) throws {
        try Housekeeping.clockWasSet(api: self, db: db)
        if engine.clock.latest < before { try Planner(api: self, db: db).planAgain() }
    }

    var stateTables: [StateTable] { StateTable.scheduler0 }
    var stateFields: [String] { ["tasks", "prompts", "raftIndex", "raft"] }

    func exportState(_ db: Database) throws -> JSONObject {
        var state: JSONObject = ["tasks": taskPace.json, "prompts": prompts.json, "raftIndex": .int(try raftIndex(db))]
        let raft = try Raft(engine: engine, db: db).state()
        if !raft.isEmpty { state["raft"] = .object(raft) }
        return state
    }

    func loadState(_ fields: StateFields, _ db: Database) throws {
        if let pace = try fields.setting("tasks", "TaskPace") { try setTaskPace(TaskPace(pace), db) }
        if let script = try fields.setting("prompts", "PromptScript") { try setPrompts(PromptScript(script), db) }
        if let index = try fields.count("raftIndex") { try engine.keep("raft_index", index, db) }
        if let raft = try fields.setting("raft", "RaftState") { try Raft(engine: engine, db: db).load(raft) }
    }

    func loadRows(_ input: StateInput) throws -> Planning {
        let rows = SeedRows(input, api: self)
        try rows.load()
        return rows.plan
    }
}
