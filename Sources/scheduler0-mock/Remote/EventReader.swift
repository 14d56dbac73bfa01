import CivilTime
import WireJSON

/// Follows the requests, deliveries and differences of a world.
///
/// It reads the event stream, because a reset clears the logs. The logs only fill a gap in the stream.
struct EventReader {
    enum Kind: String { case request, webhook, difference, pending, failure }

    private static let logs: [(name: String, kind: Kind)] = [("requests", .request), ("deliveries", .webhook)]
    private static let kinds: [String: Kind] = [
        "request": .request, "delivery": .webhook, "difference": .difference, "pending": .pending, "failure": .failure,
    ]

    /// Whether to leave out what happened before the first connection.
    var skipsPast = true
    /// No event has the ID 0, so a new reader first gets `missed`.
    private var lastEvent: Int64 = 0
    /// Identifies the stream. A world that was created again has another, and its rows are numbered from 1.
    private var stream: JSON?
    private var newestRows: [Kind: Int64] = [:]
    /// The newest rows that were taken from the logs. Their events may still arrive.
    private var readFromLogs: [Kind: Int64] = [:]

    /// Returns when the server ends the stream. A later call continues where this one stopped.
    mutating func follow(
        _ client: ControlClient, whenConnected: () -> Void, each: (Kind, ResponseField) throws -> Void
    ) throws {
        let path = "events?since=\(lastEvent)&rows=true"
        let (chunks, sender) = AsyncThrowingStream<[UInt8], any Error>.makeStream()
        let request = Task {
            do {
                _ = try await client.send("GET", path, timeout: ControlClient.longestWait) { sender.yield($0) }
                sender.finish()
            } catch {
                sender.finish(throwing: error)
            }
        }
        defer { request.cancel() }
        var pending: [UInt8] = []
        var fields: [String: String] = [:]
        var isConnected = false
        while let chunk = try waitFor({ try await chunks.first { _ in true } }) {
            var lines = (pending + chunk).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            pending = Array(lines.removeLast())
            for line in lines.map({ String(decoding: $0, as: UTF8.self) }) {
                guard line.isEmpty else {
                    let name = String(line.prefix { $0 != ":" })
                    fields[name] = String(line.dropFirst(name.count + 2))
                    continue
                }
                for (kind, row) in try entries(ofEvent: fields, client) { try each(kind, row) }
                fields = [:]
            }
            guard !isConnected else { continue }
            whenConnected()
            for webhook in try client.openWebhooks().pending {
                try each(.pending, ResponseField(json: webhook.json, source: "a pending webhook"))
            }
            isConnected = true
        }
    }

    private mutating func entries(ofEvent fields: [String: String], _ client: ControlClient) throws -> [(
        Kind, ResponseField
    )] {
        guard let id = Int64(fields["id"] ?? ""), let text = fields["data"] else { return [] }
        guard let data = try? JSON.parse(text) else { throw client.notAMock }
        if fields["event"] == "missed" {
            if data["firstId"] != stream { (stream, newestRows, readFromLogs) = (data["firstId"], [:], [:]) }
            let entries = try catchUp(client)
            lastEvent = id
            return entries
        }
        lastEvent = id
        guard let kind = Self.kinds[fields["event"] ?? ""] else { return [] }
        guard let json = data["row"] else { return try catchUp(client) }
        let row = ResponseField(json: json, source: "a \(kind.rawValue) event")
        guard Self.logs.contains(where: { $0.kind == kind }) else { return [(kind, row)] }
        let rowID = try Remote.LogRow(from: row).id
        newestRows[kind] = max(rowID, newestRows[kind, default: 0])
        return rowID > readFromLogs[kind, default: -1] ? [(kind, row)] : []
    }

    private mutating func catchUp(_ client: ControlClient) throws -> [(Kind, ResponseField)] {
        guard !skipsPast else {
            for log in Self.logs { newestRows[log.kind] = try client.newestID(in: log.name) }
            skipsPast = false
            return []
        }
        var entries: [(kind: Kind, row: Remote.LogRow)] = []
        for (name, kind) in Self.logs {
            let last = newestRows[kind, default: 0]
            let rows = try client.call("GET", "\(name)?since=\(last)&limit=\(ControlClient.maximumRows)")
                .required(name, as: [Remote.LogRow].self)
            if let first = rows.first?.id, first > last + 1 {
                client.note("\(first - last - 1) \(name) left the log before they could be printed.")
            }
            newestRows[kind] = rows.last?.id ?? last
            readFromLogs[kind] = newestRows[kind]
            entries += rows.map { (kind, $0) }
        }
        return entries.sorted { $0.row.at.instant < $1.row.at.instant }.map { ($0.kind, $0.row.field) }
    }
}
