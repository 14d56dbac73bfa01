import WireJSON

/// Handles `/resources`, which lists all accounts' projects, executors and credentials as the API returns them.
package enum ResourceControl {
    package static func listResources(_ request: ControlRequest) throws -> HTTPResponse {
        let api = request.scheduler0
        let limit = request.parameters.number("limit") ?? 0
        func rows(_ table: String, _ columns: String, only id: Int64? = nil, _ json: (Row) -> JSON) throws -> JSON {
            let source = "FROM \(table) WHERE date_deleted IS NULL" + (id == nil ? "" : " AND id = ?2")
            return try request.access { db in
                let total = try db.count("SELECT COUNT(*) \(source)", id == nil ? [] : [limit, id])
                let query = "SELECT \(columns) \(source) ORDER BY id LIMIT ?1"
                let rows = try db.all(query, id == nil ? [limit] : [limit, id], json)
                return ["total": .int(total), "rows": .array(rows)]
            }
        }
        let projects = try rows("projects", StoredProject.columns) { StoredProject($0).json(api.quirks) }
        let credentials = try rows("credentials", StoredCredential.columns) {
            StoredCredential($0).members(api).json
        }
        let executors = try rows("executors", StoredExecutor.columns, only: request.parameters.number("executor")) {
            StoredExecutor($0).members(api).json
        }
        return ControlResponse.json(["projects": projects, "executors": executors, "credentials": credentials])
    }
}
