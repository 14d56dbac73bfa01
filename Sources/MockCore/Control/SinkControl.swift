import CivilTime
package import WireJSON

/// Handles `/sinks/<name>`, which lists a sink's requests and scripts its responses.
package enum SinkControl {
    package static func getSink(_ request: ControlRequest) throws -> HandlerResult {
        try request.access { db in try overview(request, db) }
    }

    package static func setSinkAnswers(_ request: ControlRequest) throws -> HandlerResult {
        try request.access { db in
            let onlySucceeds = request.body.list("answers").allSatisfy {
                (200..<300).contains($0.number("status") ?? 200) && $0.span("delay") ?? .zero == .zero
            }
            try db.run(
                "INSERT OR REPLACE INTO sinks (name, answers, position) VALUES (?, ?, 0)",
                [request.name, (request.body.json["answers"] ?? []).text])
            request.expectEffect(of: .sink(request.name), at: .sinkRequest, onlySucceeds: onlySucceeds)
            return try overview(request, db)
        }
    }

    package static func forgetSink(_ request: ControlRequest) throws -> HTTPResponse {
        try request.transaction { db in
            try db.run("DELETE FROM sinks WHERE name = ?", [request.name])
            try db.run("DELETE FROM sink_requests WHERE sink = ?", [request.name])
        }
        request.engine.setUps.remove(.sink(request.name))
        request.world.sinkUsage?.forget(request.name)
        return ControlResponse.done
    }

    private enum Column: Int, SelectedColumn {
        case id, dateCreated, method, path, headers, body
    }

    private static let columns = Column.list

    private static func overview(_ request: ControlRequest, _ db: Database) throws -> HandlerResult {
        let query = ListQuery(request.parameters)
        let total = try db.count(
            "SELECT COUNT(*) FROM sink_requests WHERE sink = ? AND id > ?", [request.name, query.since ?? 0])
        let received = try requests(at: request.name, since: query.since, limit: query.limit, db)
        var sink: JSONObject = ["name": .string(request.name), "total": .int(total), "received": .array(received)]
        if let evicted = request.world.sinkUsage?.evicted[request.name] { sink["evicted"] = .int(evicted) }
        return query.result(total: Int(total), .object(sink))
    }

    /// Returns the first requests after the ID `since`, or without that the latest ones. The oldest comes first.
    fileprivate static func requests(at sink: String, since: Int64?, limit: Int, _ db: Database) throws -> [JSON] {
        let rows = try db.all(
            """
            SELECT \(columns) FROM sink_requests
            WHERE sink = ? AND id > ? ORDER BY id \(since == nil ? "DESC" : "ASC") LIMIT ?
            """, [sink, since ?? 0, limit]
        ) { row -> JSON in
            let row = row.named(Column.self)
            return [
                "id": .int(row[.id]), "at": .string((row[.dateCreated] as Instant).rfc3339()),
                "method": .string(row[.method]),
                "path": .string(row[.path]), "headers": try JSON.parse(row[.headers] as String),
                "body": .string(row[.body]),
            ]
        }
        return since == nil ? rows.reversed() : rows
    }
}

extension World {
    /// All requests that a sink holds, as `GET /__admin/sinks/<name>` lists them.
    package func requests(atSink name: String) throws -> [JSON] {
        try engine.store.access { db in try SinkControl.requests(at: name, since: 0, limit: .max, db) }
    }
}
