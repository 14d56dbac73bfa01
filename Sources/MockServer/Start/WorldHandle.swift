public import CivilTime
public import MockCore
import OpenAPIContract
public import WireJSON

/// Controls one world of a server in this process, by calling the control API without HTTP.
///
/// Every method throws ``ControlError``, with the control API's status, message and hint.
public struct WorldHandle: Sendable {
    /// What an advance of the clock has run.
    public struct Advanced: Hashable, Sendable {
        public let from: Instant
        public let to: Instant
        public let fired: Int64
        public let succeeded: Int64
        public let failed: Int64
    }

    /// The base URL for clients of this world.
    public let baseURL: String
    private let name: WorldName
    private let worlds: Worlds

    init(baseURL: String, name: WorldName, worlds: Worlds) {
        self.baseURL = baseURL
        self.name = name
        self.worlds = worlds
    }

    /// Puts the world back to its seed.
    public func reset() async throws(ControlError) { _ = try await call("POST", "reset") }

    /// Stops the clock at `instant`, or at its current time if that is nil.
    public func freeze(at instant: Instant? = nil) async throws(ControlError) {
        _ = try await call(
            "PUT", "clock", ["mode": "frozen", "now": instant.map { .string($0.rfc3339()) } ?? .null])
    }

    /// Runs everything that falls due within `span`, and returns when all deliveries have settled.
    @discardableResult
    public func advance(by span: Span) async throws(ControlError) -> Advanced {
        let json = try await call("POST", "clock/advance", ["by": .string(span.iso8601)])
        func instant(_ key: String) -> Instant { json[key]?.stringValue.flatMap(Instant.init(rfc3339:)) ?? .epoch }
        func number(_ key: String) -> Int64 { json[key]?.intValue ?? 0 }
        return Advanced(
            from: instant("from"), to: instant("to"), fired: number("fired"), succeeded: number("succeeded"),
            failed: number("failed"))
    }

    /// The whole world as one document, in the form of a seed file.
    public func state() async throws(ControlError) -> JSON { try await call("GET", "state") }

    /// Replaces the world's contents with a seed or a state document. An invalid one changes nothing.
    public func load(_ state: JSON) async throws(ControlError) { _ = try await call("PUT", "state", state) }

    /// The requests the built-in sink `name` has received, oldest first.
    ///
    /// - Throws: ``ControlError`` if the sink no longer has all of them.
    public func received(bySink name: String) async throws(ControlError) -> [JSON] {
        let sink = try await call("GET", "sinks/\(PercentEncoding.segment(name))?limit=100000")
        let requests = sink["received"]?.arrayValue ?? []
        let total = (sink["total"]?.intValue ?? 0) + (sink["evicted"]?.intValue ?? 0)
        guard total <= requests.count else {
            throw ControlError(
                status: 409, error: "the sink received \(total) requests, but has only the latest \(requests.count)",
                hint: "read those with GET sinks/{name}, or empty the sink between advances with DELETE sinks/{name}")
        }
        return requests
    }

    /// Makes any call of the control API, and returns the body of its response; null if it has none.
    ///
    /// ```swift
    /// try await world.call("PUT", "faults/status", ["status": 503, "times": 1])
    /// ```
    ///
    /// - Parameter path: What follows `/__admin/`, with its query, as it stands in a URL.
    /// - Throws: ``ControlError`` for a response with a status of 400 or more, and for the event stream.
    @discardableResult
    public func call(_ method: String, _ path: String, _ body: JSON? = nil) async throws(ControlError) -> JSON {
        let call = HTTPRequest(method: method, target: "/\(path)", body: body?.serialized() ?? [])
        let response = await ControlTable.dispatch(try ControlDocument.builtIn.read(call), world: name, of: worlds)
        if case .produced? = response.encoded {
            throw ControlError(
                status: 400, error: "\(method) \(path) is a stream without an end",
                hint: "read it over HTTP, at \(baseURL)/__admin/\(path)")
        }
        let json: JSON
        switch response.body {
        case .empty: return .null
        case .json(let whole): json = whole
        case .pieces, .text: do { json = try JSON.parse(response.bodyBytes()) } catch { throw .ours(error) }
        }
        guard response.status < 400 else {
            throw ControlError(
                status: response.status, error: json["error"]?.stringValue ?? "", hint: json["hint"]?.stringValue ?? "")
        }
        return json
    }
}
