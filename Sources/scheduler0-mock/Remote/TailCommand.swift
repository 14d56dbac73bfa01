import ArgumentParser
import CivilTime
import ContractReport
import WireJSON

/// `tail`: follows the request log, the delivery log and the differences of a running server.
struct TailCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tail", abstract: "Print a line for each request, webhook and difference as it happens.",
        discussion: "Runs until Ctrl-C or until the server stops. With --json, each line is a JSON object.")

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        var tail = try Tail(client)
        Standard.error.write("Following \(SecretMask.shown(url: client.url)); Ctrl-C stops.\n")
        while true {
            for (kind, row) in try tail.news() {
                let fields = [(key: "type", value: JSON.string(kind.rawValue))] + (row.objectValue?.members ?? [])
                let line = client.printsJSON ? JSON.object(JSONObject(fields)).text : kind.line(row)
                guard Standard.output.write(line + "\n") else { return }
            }
            try waitFor { try await Task.sleep(for: .milliseconds(150)) }
        }
    }
}

/// Remembers how far the logs have been read.
private struct Tail {
    enum Kind: String { case request, webhook, difference }

    private let client: ControlClient
    private var lastIDs: [String: Int64] = [:]
    private var counts: [String: Int64] = [:]

    init(_ client: ControlClient) throws {
        self.client = client
        for log in ["requests", "deliveries"] { lastIDs[log] = try client.newestID(in: log) }
        _ = try newDifferences()
    }

    mutating func news() throws -> [(Kind, JSON)] {
        // Read first and printed last, so that a difference never precedes its request.
        let differences = try newDifferences().map { (Kind.difference, $0) }
        let rows = try newRows("requests").map { (Kind.request, $0) } + newRows("deliveries").map { (Kind.webhook, $0) }
        func time(_ row: JSON) -> Instant { Instant(rfc3339: row.shown("at")) ?? .epoch }
        return rows.sorted { time($0.1) < time($1.1) } + differences
    }

    private mutating func newRows(_ log: String) throws -> [JSON] {
        var last = lastIDs[log] ?? 0
        let newest = try client.newestID(in: log)
        // IDs start again when the world is deleted or the server restarts.
        if newest < last { last = 0 }
        let rows = try newest == last ? [] : client.call("GET", "\(log)?since=\(last)&limit=10000").rows(log)
        if let first = rows.first?.number("id"), last > 0, first > last + 1 {
            Standard.error.write("\(first - last - 1) \(log) were evicted before they could be printed.\n")
        }
        lastIDs[log] = rows.last?.number("id") ?? last
        return rows
    }

    private mutating func newDifferences() throws -> [JSON] {
        let rows = try client.call("GET", "differences").rows("differences")
        defer { counts = Dictionary(rows.map { ($0.shown("name"), $0.number("count")) }) { $1 } }
        return rows.filter { counts[$0.shown("name")] != $0.number("count") }
    }
}

extension Tail.Kind {
    fileprivate func line(_ row: JSON) -> String {
        let fault = row.shown("fault").isEmpty ? "" : Colour.yellow("fault \(row.shown("fault"))")
        var cells = [row.shown("at"), rawValue]
        switch self {
        case .request:
            let status = row.number("status"), query = row.shown("query")
            cells += [
                "\(row.shown("method")) \(row.shown("path"))\(query.isEmpty ? "" : "?")\(query)",
                Colour(failed: status == 0 || status >= 400)(status == 0 ? "no response" : "\(status)"), fault,
                row.shown("hint"),
            ]
            cells += (row.rows("violations") + row.rows("ignored")).map { Colour.yellow($0.shown("sentence")) }
        case .webhook:
            let failed = row["outcome"] != "success", jobs = row.rows("jobIds").map(\.text).joined(separator: ",")
            cells += [
                jobs.isEmpty ? "test" : "job \(jobs)", row.shown("url"),
                Colour(failed: failed)(row.shown(failed ? "reason" : "status")),
                row.number("attempt") > 1 ? "attempt \(row.number("attempt"))" : "", fault,
            ]
        case .difference:
            let again = row.number("count") > 1 ? "(\(row.number("count")) times now)" : row.shown("sentence") + "."
            cells += [Colour.yellow(row.shown("name")), again, row.shown("instead")]
        }
        return cells.filter { !$0.isEmpty }.joined(separator: "  ")
    }
}
