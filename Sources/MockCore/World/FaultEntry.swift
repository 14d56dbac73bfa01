import CivilTime
package import WireJSON

/// An entry of the fault catalogue, which defines what a fault does. `Faults` decides when it applies.
///
/// The control API's catalogue, `scheduler0-mock faults` and its page in the manual come from these entries.
package struct FaultEntry: Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case answer = "An answer"
        case wire = "The wire"
        case cluster = "The cluster"
        case ai = "AI"
        case task = "Tasks"
        case job = "Jobs"
        case run = "Runs"
        case webhook = "Webhooks"
    }

    package let name: String
    package let kind: Kind
    /// The parameters and their defaults, with null for no default.
    /// Their types are in the schema `FaultSetting` of `control.json`.
    package let parameters: JSONObject
    /// The parameters that the catalogue's lists show. Usually they are the defaults.
    package let example: JSONObject
    /// The default of `for`, which is the fault's duration on the world's clock.
    let lasts: Span?
    /// A description of what a client sees under this fault.
    package let sees: String
    /// A description of when the real server behaves like this, or nil if no such case is known.
    package let there: String?
    let effect: @Sendable (ControlValues) -> any FaultEffect

    init(
        _ name: String, _ kind: Kind, _ parameters: JSONObject = [:], example: JSONObject? = nil, lasts: Span? = nil,
        sees: String,
        there: String? = nil, _ effect: @escaping @Sendable (ControlValues) -> any FaultEffect
    ) {
        self.name = name
        self.kind = kind
        self.parameters = parameters
        self.example = example ?? JSONObject(parameters.filter { !$0.value.isNull })
        self.lasts = lasts
        self.sees = sees
        self.there = there
        self.effect = effect
    }

    /// The conditions that this fault's `where` filter may use.
    package var conditions: [FaultCondition] { type(of: defaultEffect).conditions }

    var defaultEffect: any FaultEffect { effect(ControlValues(.object(parameters))) }

    /// The kind of event at which the fault can apply. `task-unfinished` applies to the GET of a task.
    var occasion: UnusedSetUp.Occasion {
        switch kind {
        case .answer, .wire, .cluster, .ai, .job: .request
        case .task: defaultEffect is UnfinishedTaskFault ? .request : .task
        case .run: .run
        case .webhook: .webhook
        }
    }

    package static let all = answers + wire + cluster + ai + tasks + jobs + runs + webhooks + unusualWebhooks

    package static func named(_ name: String) -> FaultEntry? { all.first { $0.name == name } }

    /// The names in a list, which commas or white space separate. Each must be in the catalogue.
    package static func names(in list: String) throws(ControlError) -> [String] {
        let names = list.split { $0 == "," || $0.isWhitespace }.map(String.init)
        try check(names: names)
        return names
    }

    static func check(names: [String]) throws(ControlError) {
        for name in names where named(name) == nil {
            let guess = Spelling.nearest(to: name, among: all.map(\.name)).map { "did you mean \($0)? " } ?? ""
            throw .body("unknown fault \"\(name)\"", hint: "\(guess)scheduler0-mock faults lists them")
        }
    }

    var json: JSON {
        [
            "name": .string(name), "kind": .string(kind.rawValue), "parameters": .object(parameters),
            "where": .array(conditions.map { .string($0.rawValue) }), "sees": .string(sees),
            "realServer": there.map(JSON.string) ?? .null,
        ]
    }
}

extension FaultEntry {
    private static let answers: [FaultEntry] = [
        FaultEntry(
            "status", .answer, ["status": 503, "body": nil, "retryAfter": nil, "headers": nil, "documented": nil],
            sees: "The given status, body and headers. With `documented: true`, the default body is the example that "
                + "`openapi.json` has for the operation, status and profile. The request is not processed.",
            there: "503 and 500 during cluster failures", instead),
        FaultEntry(
            "slow", .answer, ["delay": "PT1S", "jitter": nil],
            sees: "The normal response after `delay` in real time, plus a random part of `jitter`."
        ) { values in
            ResponseSendingFault { response, chance in
                let jitter = Double(values.span("jitter")?.milliseconds ?? 0) * chance
                response.delay = response.delay + (values.span("delay") ?? .zero) + .milliseconds(Int64(jitter))
            }
        },
        FaultEntry(
            "gateway-page", .answer,
            sees: "502 with a gateway's HTML error page. The request is not processed.",
            there: "possible behind a gateway"
        ) { _ in
            ReplacedResponseFault { _, _ in
                HTTPResponse(
                    status: 502, headers: [("Content-Type", "text/html")],
                    body: .text(
                        "<html><head><title>502 Bad Gateway</title></head><body>502 Bad Gateway</body></html>\n"))
            }
        },
        FaultEntry(
            "key-revoked", .answer,
            sees: "401 `credential expired` for a key that was valid until now.",
            there: "when a credential expires"
        ) { _ in AdmissionFault.keyRevoked },
        FaultEntry(
            "precise-dates", .answer,
            sees: "In a successful Scheduler0 response, each date field that is set has nine decimals and an offset "
                + "other than zero. It is the same instant to the millisecond.",
            there: "it writes up to nine decimals, and may write an offset"
        ) { _ in NewerResponseFault.preciseDates },
        FaultEntry(
            "new-field", .answer,
            sees: "In a successful Scheduler0 response, each object whose fields `openapi.json` lists has one more.",
            there: "possible after an upgrade"
        ) { _ in NewerResponseFault.newField },
    ]

    private static func instead(_ values: ControlValues) -> any FaultEffect {
        ReplacedResponseFault { refuse, example in
            let status = Int(values.number("status") ?? 503)
            var response = refuse("status \(status), injected by a fault", status)
            if let body = values.json["body"], !body.isNull {
                response.body = body.stringValue.map { .text($0) } ?? .json(body)
            } else if values.flag("documented") {
                if let body = example(status) {
                    response.body = .json(body)
                } else {
                    response.notes.hint = "openapi.json has no example of \(status) here, so this is the default body"
                }
            }
            if [204, 205, 304].contains(status) { response.body = .empty }
            if let seconds = values.number("retryAfter") { response.headers.append(("Retry-After", String(seconds))) }
            let headers = values.json["headers"]?.objectValue ?? [:]
            for name in headers.keys { response.headers.remove(name) }
            response.headers += headers.map { ($0.key, $0.value.stringValue ?? $0.value.text) }
            return response
        }
    }

    private static let wire: [FaultEntry] = [
        FaultEntry(
            "reset", .wire, sees: "A connection reset (RST) instead of the response. The request is processed.",
            there: "after `/cluster/restore` and `/cluster/reset-raft`"
        ) { _ in ResponseSendingFault(.reset) },
        FaultEntry(
            "cut", .wire, ["bytes": 10],
            sees: "The connection closes after `bytes` bytes of the body. The request is processed."
        ) { ResponseSendingFault(.cut(bytes: Int($0.number("bytes") ?? 0))) },
        FaultEntry(
            "garbage", .wire, sees: "Invalid HTTP instead of the response. The request is processed."
        ) { _ in ResponseSendingFault(.garbage) },
        FaultEntry(
            "drip", .wire, ["bytes": 16, "delay": "PT0.1S"],
            sees: "The normal response, with its body sent `bytes` bytes at a time, each after `delay`."
        ) { ResponseSendingFault(.drip(bytes: Int($0.number("bytes") ?? 1), pause: $0.span("delay") ?? .zero)) },
        FaultEntry(
            "stall", .wire, sees: "No response, and the connection stays open. The request is processed.",
            there: "for a task that is stuck"
        ) { _ in ResponseSendingFault(.stall) },
        FaultEntry(
            "closed-keep-alive", .wire,
            sees: "The normal response. When the client reuses the connection, it closes without a response."
        ) { _ in ResponseSendingFault(.closedWhenReused) },
    ]

    private static let cluster: [FaultEntry] = [
        FaultEntry(
            "starting", .cluster, sees: "503 `peer cannot accept requests` for everything, the health check included.",
            there: "while a node starts"
        ) { _ in AdmissionFault.starting },
        FaultEntry(
            "leader-not-ready", .cluster,
            sees: "503 `… node is the leader but cannot accept requests yet` for writes; reads work.",
            there: "for 15 s after an election"
        ) { _ in AdmissionFault.leaderNotReady },
        FaultEntry(
            "no-leader", .cluster, sees: "503 `… failed to parse leader node id in etcd` for writes; reads work.",
            there: "during an election"
        ) { _ in AdmissionFault.noLeader },
        FaultEntry(
            "follower", .cluster, ["leader": nil],
            sees:
                "Redirects writes to the `leader` with 302 (301 if the caller is another node); under "
                + "`--profile server` the body has two JSON documents. Without `leader`, that is the same world under "
                + "`/__leader`.",
            there: "on every follower node"
        ) {
            AdmissionFault.follower(leader: $0.text("leader").map { $0.hasSuffix("/") ? String($0.dropLast()) : $0 })
        },
        FaultEntry(
            "write-failure", .cluster, sees: "500 `server not raft leader` for writes; reads work.",
            there: "when leadership is lost during a write"
        ) { _ in AdmissionFault.writeFailure },
        FaultEntry(
            "leader-change", .cluster, lasts: .seconds(15),
            sees: "The first write fails with 500, those after it with 503; reads work, and it ends after 15 s.",
            there: "at each change of leader"
        ) { _ in AdmissionFault.leaderChange },
    ]
}
