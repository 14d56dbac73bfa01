import CivilTime
import WireJSON

/// Handles `/sinks/<name>`, which lists a sink's requests and scripts its responses.
enum SinkControl {
    static let handlers: [String: ControlHandler] = [
        "getSink": { request in try request.access { db in try overview(request, db) } },
        "setSinkAnswers": { request in
            try request.access { db in
                try db.run(
                    "INSERT OR REPLACE INTO sinks (name, answers, position) VALUES (?, ?, 0)",
                    [request.name, (request.body.json["answers"] ?? []).text])
                return try overview(request, db)
            }
        },
        "forgetSink": { request in
            try request.transaction { db in
                try db.run("DELETE FROM sinks WHERE name = ?", [request.name])
                try db.run("DELETE FROM sink_requests WHERE sink = ?", [request.name])
            }
            request.world.sinkUsage?.forget(request.name)
            return ControlResponse.done
        },
    ]

    private static func overview(_ request: ControlRequest, _ db: Database) throws -> HandlerResult {
        let query = ListQuery(request.parameters)
        let total = try db.count(
            "SELECT COUNT(*) FROM sink_requests WHERE sink = ? AND id > ?", [request.name, query.since ?? 0])
        let received = try db.all(
            """
            SELECT id, date_created, method, path, headers, body FROM sink_requests
            WHERE sink = ? AND id > ? ORDER BY id \(query.since == nil ? "DESC" : "ASC") LIMIT ?
            """, [request.name, query.since ?? 0, query.limit]
        ) { row -> JSON in
            [
                "id": .int(row[0]), "at": .string((row[1] as Instant).rfc3339()), "method": .string(row[2]),
                "path": .string(row[3]), "headers": try JSON.parse(row[4] as String), "body": .string(row[5]),
            ]
        }
        var sink: JSONObject = [
            "name": .string(request.name), "total": .int(total),
            "received": .array(query.since == nil ? received.reversed() : received),
        ]
        if let evicted = request.world.sinkUsage?.evicted[request.name] { sink["evicted"] = .int(evicted) }
        return query.result(total: Int(total), .object(sink))
    }
}
