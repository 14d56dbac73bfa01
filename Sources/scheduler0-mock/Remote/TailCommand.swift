import ArgumentParser
import CivilTime
import ContractReport
import WireJSON

/// `tail`: follows the request log, the delivery log and the differences of a running server.
struct TailCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tail",
        abstract: "Print a line for each request, webhook, failed run and difference as it happens.",
        discussion: """
            Runs until Ctrl-C or until the server stops. With --json, each line is a JSON object.
            With --method, --path or --status, it prints only the requests that match.
            """)

    @Flag(help: "Wait for the server to start, and again whenever it stops.")
    var reconnect = false

    @OptionGroup var filter: RequestFilter

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let reconnects = try Environment.ofProcess.isSet(reconnect, "reconnect")
        var reader = EventReader()
        var isWaiting = false
        while true {
            do {
                let client = try remote.connect()
                try reader.follow(client) {
                    isWaiting = false
                    Standard.error.write("Following \(SecretMask.shown(url: client.url)); Ctrl-C stops.\n")
                } each: { kind, row in
                    guard filter.isEmpty || kind == .request && filter.matches(row) else { return }
                    let fields = [(key: "type", value: JSON.string(kind.rawValue))] + (row.objectValue?.members ?? [])
                    let line = client.printsJSON ? JSON.object(JSONObject(fields)).text : kind.line(row)
                    guard Standard.output.write(line + "\n") else { throw CommandFailure.exit(0) }
                }
            } catch CommandFailure.noServer where reconnects {
                if !isWaiting { Standard.error.write("Waiting for the server; Ctrl-C stops.\n") }
                isWaiting = true
            }
            reader.skipsPast = false
            try waitFor { try await Task.sleep(for: .milliseconds(100)) }
        }
    }
}

extension EventReader.Kind {
    fileprivate func line(_ row: JSON) -> String {
        let fault = row.shown("fault").isEmpty ? "" : Colour.yellow("fault \(row.shown("fault"))")
        let time = Terminal.current == nil ? nil : row.instant("at").map(Terminal.time)
        var cells = [time ?? row.shown("at"), rawValue]
        switch self {
        case .request:
            let status = row.number("status")
            let query = row.shown("query")
            cells += [
                "\(row.shown("method")) \(row.shown("path"))\(query.isEmpty ? "" : "?")\(query)",
                Colour(failed: status == 0 || status >= 400)(status == 0 ? "no response" : "\(status)"), fault,
                row.shown("hint"),
            ]
            cells += (row.rows("violations") + row.rows("ignored")).map { Colour.yellow($0.shown("sentence")) }
        case .webhook:
            let failed = row["outcome"] != "success"
            // `resend` needs the ID. Only a terminal gets it, because scripts may rely on the piped columns.
            if Terminal.current != nil { cells[1] += " \(row.shown("id"))" }
            cells += [
                row.webhookSubject, row.shown("url"),
                Colour(failed: failed)(row.shown(failed ? "reason" : "status")),
                row.number("attempt") > 1 ? "attempt \(row.number("attempt"))" : "", fault,
            ]
        case .pending: cells += [row.webhookSubject, row.shown("url"), Colour.yellow("being handled")]
        case .failure:
            let times = row.number("count") > 1 ? "(\(row.number("count")) times)" : ""
            cells += ["job \(row.shown("jobId"))", Colour.red(row.shown("reason")), times]
        case .difference:
            let again = row.number("count") > 1 ? "(\(row.number("count")) times now)" : row.shown("sentence") + "."
            cells += [Colour.yellow(row.shown("name")), again, row.shown("instead")]
        }
        return cells.filter { !$0.isEmpty }.joined(separator: "  ")
    }
}
