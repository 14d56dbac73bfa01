package import CivilTime
import WireJSON

/// Built-in receivers for webhooks: `ANY /__sink/<name>` keeps what arrives, `/__admin/sinks/<name>` shows it.
struct Sinks {
    let world: World

    static let tables = [
        """
        CREATE TABLE sinks (name TEXT PRIMARY KEY, answers TEXT NOT NULL, position INTEGER NOT NULL) WITHOUT ROWID;
        CREATE TABLE sink_requests (
            id INTEGER PRIMARY KEY AUTOINCREMENT, sink TEXT NOT NULL, date_created INTEGER NOT NULL,
            method TEXT NOT NULL, path TEXT NOT NULL, headers TEXT NOT NULL, body TEXT NOT NULL
        );
        CREATE INDEX sink_requests_of ON sink_requests(sink, id);
        """
    ]

    /// Replaces the sinks of `target` and what they have received.
    static func copy(from source: Database, to target: Database) throws {
        for table in ["sinks", "sink_requests"] {
            try target.script("DELETE FROM \(table)")
            let columns = 0..<Int(try source.count("SELECT COUNT(*) FROM pragma_table_info(?)", [table]))
            let insert = "INSERT INTO \(table) VALUES (\(columns.map { _ in "?" }.joined(separator: ", ")))"
            // SQLite turns the text of a number back into a number when it stores it in an INTEGER column.
            _ = try source.all("SELECT * FROM \(table)") { row in
                try target.run(insert, SQLArguments(columns.map { row[$0] as String? }))
            }
        }
    }

    /// The limits for all sinks of a world together. Above them, the oldest requests of the largest sink are evicted.
    private static let maximumRequests: Int64 = 100_000
    private static let maximumBytes: Int64 = 32 << 20

    /// The size of each sink and of all together. It is queried once and then updated in memory.
    final class Usage {
        fileprivate var requests: Int64 = 0
        fileprivate var bytes: Int64 = 0
        fileprivate var sinks: [String: (requests: Int64, bytes: Int64)] = [:]

        /// How many requests each sink has lost to the limits.
        fileprivate(set) var evicted: [String: Int64] = [:]

        func forget(_ name: String) {
            if let held = sinks[name] { add(-held.requests, bytes: -held.bytes, to: name) }
            evicted[name] = nil
        }

        fileprivate func add(_ count: Int64, bytes size: Int64, to name: String) {
            requests += count
            bytes += size
            let old = sinks[name] ?? (requests: 0, bytes: 0)
            sinks[name] = (requests: old.requests + count, bytes: old.bytes + size)
            if old.requests + count == 0 { sinks[name] = nil }
        }

        /// The largest sink by the limit that is exceeded, if any. The request that `newest` just got is never evicted.
        fileprivate func sinkToEvict(newest: String) -> String? {
            let byBytes = bytes > Sinks.maximumBytes
            guard byBytes || requests > Sinks.maximumRequests else { return nil }
            var largest: (Int64, String)?
            for (name, held) in sinks where name != newest || held.requests > 1 {
                let candidate = (byBytes ? held.bytes : held.requests, name)
                if largest.map({ $0 < candidate }) ?? true { largest = candidate }
            }
            return largest?.1
        }
    }

    private static let bytesOfRow = "LENGTH(CAST(headers AS BLOB)) + LENGTH(CAST(body AS BLOB)) + 100"

    // MARK: Receiving

    /// Stores the request and returns the next scripted status and delay. The script's last entry repeats.
    func receive(_ name: String, _ call: HTTPRequest) throws -> SinkResponse {
        try world.engine.store.access { db in
            try db.transaction {
                try keep(name, call, db)
                world.engine.note(.sinkRequest, name)
                let (status, delay) = try nextAnswer(name, db)
                return SinkResponse(
                    response: ControlResponse.json(["received": true], status: Int(status)), delay: delay,
                    takesRealTime: !world.engine.clock.isFrozen)
            }
        }
    }

    private func keep(_ name: String, _ call: HTTPRequest, _ db: Database) throws {
        var headers = JSONObject()
        for (name, value) in call.headers { headers.add(header: name, value) }
        let text = JSON.object(headers).text
        let body = String(decoding: call.body, as: UTF8.self)
        let usage = try world.sinkUsage ?? usage(db)
        try db.run(
            "INSERT INTO sink_requests (sink, date_created, method, path, headers, body) VALUES (?, ?, ?, ?, ?, ?)",
            [name, world.engine.clock.now, call.method, call.path, text, body])
        usage.add(1, bytes: Int64(text.utf8.count + body.utf8.count + 100), to: name)
        while let sink = usage.sinkToEvict(newest: name) {
            let query = "SELECT id, \(Self.bytesOfRow) FROM sink_requests WHERE sink = ? ORDER BY id LIMIT 1"
            let oldest = try db.first(query, [sink]) {
                ($0[0] as Int64, $0[1] as Int64)
            }
            guard let (id, bytes) = oldest else { break }
            try db.run("DELETE FROM sink_requests WHERE id = ?", [id])
            usage.add(-1, bytes: -bytes, to: sink)
            usage.evicted[sink, default: 0] += 1
        }
        world.sinkUsage = usage
    }

    private func usage(_ db: Database) throws -> Usage {
        let counted = Usage()
        _ = try db.all("SELECT COUNT(*), SUM(\(Self.bytesOfRow)), sink FROM sink_requests GROUP BY sink") { row in
            counted.add(row[0], bytes: row[1], to: row[2])
        }
        return counted
    }

    private func nextAnswer(_ name: String, _ db: Database) throws -> (Int64, Span) {
        guard
            let (text, position) = try db.first(
                "SELECT answers, position FROM sinks WHERE name = ?", [name], { ($0[0] as String, $0[1] as Int) }),
            let list = (try? JSON.parse(text))?.arrayValue, let last = list.last
        else { return (200, .zero) }
        try db.run("UPDATE sinks SET position = position + 1 WHERE name = ?", [name])
        world.engine.setUps.use(.sink(name))
        let answer = ControlValues(position < list.count ? list[position] : last)
        return (answer.number("status") ?? 200, answer.span("delay") ?? .zero)
    }
}

/// A sink's response and its delay.
package struct SinkResponse: Sendable {
    package let response: HTTPResponse
    /// How long the response is held back.
    package let delay: Span
    /// Whether the server really waits for the delay. It does not if the clock is frozen.
    package let takesRealTime: Bool

    /// Tells a sender that has come over HTTP, as after a redirect, of a timeout that a frozen clock has skipped.
    package static let timeoutHeader = "X-Mock-Timed-Out"
    package var isTimeout: Bool { delay >= Delivery.timeLimit }
}

extension World {
    /// Handles a request to `/__sink/<name>`.
    package func receive(sink name: String, call: HTTPRequest, wall: Instant) -> SinkResponse {
        engine.clock.observe(wall)
        do {
            try loadAwaitedSeed()
            return try Sinks(world: self).receive(name, call)
        } catch {
            sinkUsage = nil
            engine.failures.append("\(error)")
            return SinkResponse(response: ControlError.ours(error).response, delay: .zero, takesRealTime: false)
        }
    }
}
