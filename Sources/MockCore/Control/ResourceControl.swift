import WireJSON

/// Handles `/resources`, which lists all accounts' projects, executors and credentials as the API returns them.
package enum ResourceControl {
    package static func listResources(_ request: ControlRequest) throws -> HTTPResponse {
        let api = request.scheduler0
        let limit = request.parameters.number("limit") ?? 0
        func rows(_ table: String, _ columns: String, _ json: (Row) -> JSON) throws -> JSON {
            let source = "FROM \(table) WHERE date_deleted IS NULL"
            return try request.access { db in
                let total = try db.count("SELECT COUNT(*) \(source)")
                let rows = try db.all("SELECT \(columns) \(source) ORDER BY id LIMIT ?", [limit], json)
                return ["total": .int(total), "rows": .array(rows)]
            }
        }
        let projects = try rows("projects", StoredProject.columns) { StoredProject($0).json(api.quirks) }
        let credentials = try rows("credentials", StoredCredential.columns) {
            StoredCredential($0).members(api).json
        }
        let executors = try rows("executors", StoredExecutor.columns) { StoredExecutor($0).members(api).json }
        return ControlResponse.json(["projects": projects, "executors": executors, "credentials": credentials])
    }
}
