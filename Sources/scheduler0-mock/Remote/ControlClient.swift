import CivilTime
import ContractReport
import MockServer
import Sockets
import WireJSON

/// Calls the control API of one world. Every error ends the command with exit code 2.
struct ControlClient: Sendable {
    /// The largest `limit` that the lists of the control API accept.
    static let mostRows = 100_000
    /// The timeout for requests that may take very long, because the world is large or a handler is paused.
    static let longestWait = Duration.seconds(1_000_000)

    var url: String
    let token: String?
    let printsJSON: Bool
    let http = HTTPClient()
    /// Whether `url` is that of a mock with TLS on this machine, which is called in plain HTTP.
    var skipsTLS = false

    var notAMock: CommandFailure {
        .cannotStart(
            "\(SecretMask.shown(url: url)) has no control API: it is not a scheduler0-mock, or it runs with --no-admin")
    }

    /// Whether the server is an older release, which lacks `GET quota`, `POST seed/reload` and rows in events.
    var isOlderServer: Bool { (try? call("GET", "quota"))?.objectValue == nil }

    @discardableResult
    func call(_ method: String, _ path: String, _ body: JSON? = .none) throws -> JSON {
        try waitFor { try await send(method, path, body) }
    }

    func send(
        _ method: String, _ path: String, _ body: JSON? = .none, timeout: Duration = .seconds(120),
        streamingTo receiver: (@Sendable ([UInt8]) -> Void)? = nil
    ) async throws -> JSON {
        let target = "\(url)/__admin/\(path)"
        var request = HTTPClient.Request(
            method, skipsTLS ? HTTPClient.withoutTLS(target) : target, body: body?.serialized() ?? [])
        if let token { request.headers.append(("Authorization", "Bearer \(token)")) }
        request.headers.append(("X-Mock-Viewer", "command"))
        // A recording or a list of jobs can be longer than the default limit.
        request.reading = .whole(limitBytes: 512 << 20)
        request.receiver = receiver
        let response: HTTPClient.Answer
        do { response = try await http.send(request, within: timeout) } catch {
            throw CommandFailure.noServer(
                "no server at \(SecretMask.shown(url: url)) (\(error)). Start one with 'scheduler0-mock serve', "
                    + "or give its address with --url.")
        }
        if response.status == 204 || response.status == 200 && receiver != nil { return [:] }
        guard let json = try? JSON.parse(response.body) else { throw notAMock }
        if response.status < 300 { return json }
        guard json["error"] != .none else { throw notAMock }
        if json["error"] == "the server is stopping" { throw CommandFailure.noServer(json.shown("error")) }
        let hint = response.status == 401 ? "give the server's token with --admin-token" : Self.hint(of: json)
        throw CommandFailure.cannotStart(json.shown("error") + (hint.isEmpty ? "" : "; \(hint)"))
    }

    /// Returns an error's hint, with control API routes replaced by the equivalent commands.
    private static func hint(of error: JSON) -> String {
        error.shown("hint").replacing(/GET \S*\/__admin\/(jobs|faults)(?:\/catalog)? lists/) {
            "'scheduler0-mock \($0.1)' lists"
        }.replacing(/GET \S*\/__admin\/deliveries lists/, with: "'scheduler0-mock jobs ID' lists the newest of")
    }

    /// The ID of the newest row of `requests` or `deliveries`; 0 when there is none.
    func newestID(in log: String) throws -> Int64 {
        try call("GET", "\(log)?limit=1").rows(log).last?.number("id") ?? 0
    }

    /// The runs that failed or were skipped without a webhook. A server of an earlier release does not list them.
    func failures(matching query: String = "") -> [JSON] {
        (try? call("GET", "failures\(query)"))?.rows("failures") ?? []
    }

    func jobList() throws -> JSON { try call("GET", "jobs?limit=\(Self.mostRows)") }

    /// The response of `GET forwarding`, or null if it fails, as it does on a server of an earlier release.
    var forwarding: JSON { (try? call("GET", "forwarding")) ?? .null }

    /// The URL to which the webhooks of this row's executor are forwarded, if any. The row is a job or a webhook.
    func forwardedURL(of row: JSON) -> String? {
        forwarding.rows("executors").first { $0["id"] == row["executorId"] }?.shown("url")
    }

    /// Prints the result as JSON with `--json`, and otherwise as lines for people.
    func print(_ json: JSON, or lines: @autoclosure () throws -> [String]) rethrows {
        Standard.output.write((printsJSON ? [json.prettyPrinted()] : try lines()).map { $0 + "\n" }.joined())
    }

    /// Prints a remark on standard error, where it does not disturb a script.
    func note(_ text: String) {
        Standard.error.write(Terminal.fitted(PlainText.oneLine(text)).map { $0 + "\n" }.joined())
    }
}

extension JSON {
    /// A field as one line that is safe to print on a terminal; empty when it is absent or null.
    func shown(_ field: String) -> String {
        guard let value = self[field], !value.isNull else { return "" }
        return PlainText.oneLine(value.stringValue ?? value.text)
    }

    func number(_ field: String) -> Int64 { self[field]?.intValue ?? 0 }

    func instant(_ field: String) -> Instant? { self[field]?.stringValue.flatMap { Instant(rfc3339: $0) } }

    /// A date field, formatted for people on a terminal and unchanged otherwise.
    func date(_ field: String) -> String {
        guard Terminal.current != nil, let instant = instant(field) else { return shown(field) }
        return Terminal.date(instant)
    }

    func rows(_ field: String) -> [JSON] { self[field]?.arrayValue ?? [] }
}
