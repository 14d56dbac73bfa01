import ContractReport
import MockServer
import Sockets
import WireJSON

/// Calls the control API of one world. Every error ends the command with exit code 2.
struct ControlClient: Sendable {
    /// The largest `limit` that the lists of the control API accept.
    static let maximumRows = 100_000
    static let usualWait = Duration.seconds(120)
    /// The timeout for requests that may take very long, because the world is large or a handler is paused.
    static let longestWait = Duration.seconds(1_000_000)

    var url: String
    let token: String?
    let printsJSON: Bool
    let http = HTTPClient()
    /// Whether `url` is that of a mock with TLS on this machine, which is called in plain HTTP.
    var skipsTLS = false
    /// The options with which another command reaches the same server and world.
    var options: [String] = []

    var notAMock: CommandFailure {
        .cannotStart(
            "\(SecretMask.masked(url: url)) has no control API: it is not a scheduler0-mock, or it runs with --no-admin"
        )
    }

    /// Quotes a command for a hint. It names the server and the world, so that a pasted command changes no other.
    func hint(_ command: String) -> String {
        "'scheduler0-mock \(([command] + options.map { ShellWord($0).text.replacing("\\\n", with: "") }).joined(separator: " "))'"
    }

    /// Sends a request, and returns the response for the caller to decode.
    @discardableResult
    func call(_ method: String, _ path: String, _ body: JSON? = .none) throws -> ResponseField {
        try waitFor { try await send(method, path, body) }
    }

    func get<Value: ResponseValue>(_ path: String, as type: Value.Type) throws -> Value {
        try Value(from: call("GET", path))
    }

    func send(
        _ method: String, _ path: String, _ body: JSON? = .none, timeout: Duration = ControlClient.usualWait,
        streamingTo receiver: (@Sendable ([UInt8]) -> Void)? = nil
    ) async throws -> ResponseField {
        let response = try await exchange(method, path, body, timeout: timeout, streamingTo: receiver)
        let isEmpty = response.status == 204 || response.status == 200 && receiver != nil
        return ResponseField(json: isEmpty ? [:] : try self.body(of: response), source: Self.source(method, path))
    }

    /// Returns the world's recording, and the server's ``InputPaths/labels``.
    func recording() async throws -> (response: ResponseField, inputs: [Substring]) {
        let response = try await exchange("GET", "recording", .none, timeout: Self.longestWait, streamingTo: nil)
        return (
            ResponseField(json: try body(of: response), source: Self.source("GET", "recording")),
            response.header("X-Mock-Input-Files")?.split(separator: ",") ?? []
        )
    }

    private static func source(_ method: String, _ path: String) -> String {
        "the response to \(method) /__admin/\(path.prefix { $0 != "?" })"
    }

    private func exchange(
        _ method: String, _ path: String, _ body: JSON?, timeout: Duration,
        streamingTo receiver: (@Sendable ([UInt8]) -> Void)?
    ) async throws -> HTTPClient.Answer {
        let target = "\(url)/__admin/\(path)"
        var request = HTTPClient.Request(
            method, skipsTLS ? HTTPClient.withoutTLS(target) : target, body: body?.serialized() ?? [])
        if let token { request.headers.append(("Authorization", "Bearer \(token)")) }
        request.headers.append(("X-Mock-Viewer", "command"))
        // A recording or a list of jobs can be longer than the default limit.
        request.reading = .whole(limitBytes: 512 << 20)
        request.receiver = receiver
        do { return try await http.send(request, within: timeout) } catch {
            throw CommandFailure.noServer(
                "no server at \(SecretMask.masked(url: url)) (\(error)). Start one with 'scheduler0-mock serve', "
                    + "or give its address with --url.")
        }
    }

    /// Returns the JSON of a successful response, and throws the server's message for any other.
    private func body(of response: HTTPClient.Answer) throws -> JSON {
        guard let json = try? JSON.parse(response.body) else { throw notAMock }
        if response.status < 300 { return json }
        guard let message = json["error"]?.printable else { throw notAMock }
        if message == "the server is stopping" { throw CommandFailure.noServer(message) }
        let advice = response.status == 401 ? "give the server's token with --admin-token" : hint(of: json)
        throw CommandFailure.cannotStart(message + (advice.isEmpty ? "" : "; \(advice)"))
    }

    /// Returns an error's hint, with control API routes and fields replaced by the equivalent commands and options.
    private func hint(of error: JSON) -> String {
        (error["hint"] ?? .null).printable.replacing(/GET \S*\/__admin\/(jobs|faults)(?:\/catalog)? lists/) {
            // The catalogue of faults needs no server.
            "\($0.1 == "jobs" ? hint("jobs") : "'scheduler0-mock faults'") lists"
        }.replacing(/GET \S*\/__admin\/deliveries lists/, with: "\(hint("jobs ID")) lists the newest of")
            .replacing(/add "(all|force)": true/) { "add --\($0.1)" }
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
