import ArgumentParser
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
                let client = try remote.connect(missingWorld: reconnects ? .wait : .refuse())
                try reader.follow(client) {
                    isWaiting = false
                    Standard.error.write("Following \(SecretMask.masked(url: client.url)); Ctrl-C stops.\n")
                } each: { kind, row in
                    guard try filter.isEmpty || kind == .request && filter.matches(Remote.Request(from: row)) else {
                        return
                    }
                    let fields = try [(key: "type", value: JSON.string(kind.rawValue))] + row.object().members
                    let line =
                        client.printsJSON ? JSON.object(JSONObject(fields)).text : try TailLine.text(of: row, kind)
                    guard Standard.output.write(line + "\n") else { throw CommandFailure.exit(0) }
                }
            } catch CommandFailure.noServer where reconnects {
                if !isWaiting {
                    Standard.error.write(
                        "Waiting for the server\(remote.world == nil ? "" : " and its world"); Ctrl-C stops.\n")
                }
                isWaiting = true
            }
            reader.skipsPast = false
            try waitFor { try await Task.sleep(for: .milliseconds(100)) }
        }
    }
}
