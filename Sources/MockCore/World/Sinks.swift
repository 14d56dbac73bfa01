public import CivilTime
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

    /// What all sinks of a world hold: a window, not an archive.
    private static let mostRequests: Int64 = 100_000
    private static let mostBytes: Int64 = 32 << 20

    /// How much they hold now; counted once, then kept.
    struct Extent {
        fileprivate var requests: Int64
        fileprivate var bytes: Int64
    }

    private static let bytesOfRow = "LENGTH(headers) + LENGTH(CAST(body AS BLOB)) + 100"

    // MARK: Receiving

    /// Keeps the request; answers the next scripted status (the last one repeats) and when.
    func receive(_ name: String, _ call: Call) throws -> SinkAnswer {
        try world.engine.store.access { db in
            try db.transaction {
                try keep(name, call, db)
                let (status, delay) = try nextAnswer(name, db)
                return SinkAnswer(
                    reply: ControlReply.json(["received": true], status: Int(status)), delay: delay,
                    takesRealTime: !world.engine.clock.isFrozen)
            }
        }
    }

    private func keep(_ name: String, _ call: Call, _ db: Database) throws {
        var headers = JSONObject()
        for (name, value) in call.headers { headers.add(header: name, value) }
        let text = JSON.object(headers).text, body = String(decoding: call.body, as: UTF8.self)
        var extent = try world.sinkExtent ?? extent(db)
        try db.run(
            "INSERT INTO sink_requests (sink, date_created, method, path, headers, body) VALUES (?, ?, ?, ?, ?, ?)",
            [name, world.engine.clock.now, call.method, call.path, text, body])
        extent.requests += 1
        extent.bytes += Int64(text.utf8.count + body.utf8.count + 100)
        // The oldest make room, whichever sink has them.
        while extent.requests > Self.mostRequests || extent.bytes > Self.mostBytes, extent.requests > 1 {
            let oldest = try db.first("SELECT id, \(Self.bytesOfRow) FROM sink_requests ORDER BY id LIMIT 1") {
                ($0[0] as Int64, $0[1] as Int64)
            }
            guard let (id, bytes) = oldest else { break }
            try db.run("DELETE FROM sink_requests WHERE id = ?", [id])
            extent.requests -= 1
            extent.bytes -= bytes
        }
        world.sinkExtent = extent
    }

    private func extent(_ db: Database) throws -> Extent {
        try db.first("SELECT COUNT(*), COALESCE(SUM(\(Self.bytesOfRow)), 0) FROM sink_requests") {
            Extent(requests: $0[0], bytes: $0[1])
        } ?? Extent(requests: 0, bytes: 0)
    }

    private func nextAnswer(_ name: String, _ db: Database) throws -> (Int64, Span) {
        guard
            let (text, position) = try db.first(
                "SELECT answers, position FROM sinks WHERE name = ?", [name], { ($0[0] as String, $0[1] as Int) }),
            let list = (try? JSON.parse(text))?.arrayValue, let last = list.last
        else { return (200, .zero) }
        try db.run("UPDATE sinks SET position = position + 1 WHERE name = ?", [name])
        let answer = ControlValues(position < list.count ? list[position] : last)
        return (answer.number("status") ?? 200, answer.span("delay") ?? .zero)
    }
}

/// What a sink answers, and when.
public struct SinkAnswer: Sendable {
    public let reply: Reply
    /// How long the answer is held back.
    public let delay: Span
    /// With a frozen clock nobody waits for it.
    public let takesRealTime: Bool
}

extension World {
    /// A request to `/__sink/<name>`.
    public func receive(sink name: String, call: Call, wall: Instant) -> SinkAnswer {
        engine.clock.observe(wall)
        do { return try Sinks(world: self).receive(name, call) } catch {
            sinkExtent = nil
            engine.failures.append("\(error)")
            return SinkAnswer(reply: ControlError.ours(error).reply, delay: .zero, takesRealTime: false)
        }
    }

    /// Hands a webhook to a sink of this world, as if it had come over the wire; nil when it goes elsewhere.
    public func handToSink(_ delivery: Delivery, wall: Instant) -> SinkAnswer? {
        let sinks = baseURL + "/__sink/"
        guard delivery.url.hasPrefix(sinks) else { return nil }
        let name = String(delivery.url.dropFirst(sinks.count).prefix { $0 != "/" })
        let isPlain = name.utf8.allSatisfy { byte in
            byte | 0x20 &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") < 10 || "-_.".utf8.contains(byte)
        }
        guard !name.isEmpty, isPlain else { return nil }
        let afterScheme = delivery.url.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: true)
        let headers =
            delivery.headers + [("Host", String(afterScheme[1])), ("Content-Length", "\(delivery.body.count)")]
        let call = Call(
            method: delivery.method, path: "/" + afterScheme[2].prefix { $0 != "?" }, headers: headers,
            body: delivery.body)
        return receive(sink: name, call: call, wall: wall)
    }
}
