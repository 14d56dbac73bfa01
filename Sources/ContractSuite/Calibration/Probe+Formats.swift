import ContractReport
import Scheduler0Client
import WireJSON

/// Probes of the form of responses, mostly to invalid requests.
extension Probe {
    static let formats: [Probe] = [
        Probe("project-syntax-is-bad-request") { server in
            let response = try await server.test.raw("POST", "/projects", text: "{")
            try server.needs(response.status != 403, "the key lacks a scope: \(response.summary)")
            return response.decides(
                "a project in malformed JSON", present: .error(400, "JSON"), absent: .error(422, "JSON"))
        }
        .explains(
            row: 56, "malformed JSON for a project is a 400, not a 422",
            [.init("bodies: createProject *", .status(422, found: 400))]),
        Probe("error-objects") { server in
            let response = try await server.send(
                "POST", "/projects", ["description": server.author, "createdBy": server.author])
            let isAboutName = response.matches(.error(400, "name"))
            return Result(
                present: isAboutName && response.data.objectValue != nil,
                absent: isAboutName && response.data.stringValue != nil,
                "a project without name returns \(response.summary)")
        },
        Probe("double-body") { server in
            let response = try await server.send("PUT", "/jobs/\(server.job())")
            let count = response.text.ranges(of: "\"success\"").count
            return Result(
                present: response.status == 400 && count == 2, absent: response.matches(.error(400, "body")),
                "PUT of a job without body returns \(response.status); JSON documents in the response: \(count)")
        }
        .explains(
            row: 54, "an empty request body gets a response with two JSON documents",
            [.init("bodies: * needs a body", .malformedBody)]),
        Probe("zero-dates") { server in
            let job = try await server.read("/jobs/\(server.job())")
            let end = job.field("endDate")
            return Result(
                present: end.isYearOne, absent: end.isNull && job["id"] != nil, "an unset date is \(end.text)")
        },
        Probe("no-allow-header") { server in
            let response = try await server.test.raw("POST", "/healthcheck", as: .nobody, isDocumented: false)
            let allow = response.header("Allow")
            return Result(
                present: response.status == 405 && allow == nil,
                absent: response.status == 405 && allow?.contains("GET") == true,
                "POST /healthcheck returns \(response.status) \(allow == nil ? "without" : "with") Allow")
        }
        .explains(
            row: 58, "a 405 has no Allow header",
            [.init("routing: * is not allowed", .value("Allow", found: "no Allow header"))]),
    ]

    static let closedConnections: [Probe] = [
        closes("null-breaks-off", "POST", "/projects", body: "null", otherwise: .error(400, "required")),
        closes("negative-limit-breaks-off", "GET", "/executions?limit=-1", otherwise: .error(400, "limit")),
    ]

    /// Builds a probe for a quirk that closes the connection without a response. The quirk is present if that happens
    /// twice while the server stays reachable.
    private static func closes(
        _ quirk: String, _ method: String, _ path: String, body: String = "", otherwise: RawResponse.Pattern
    ) -> Probe {
        Probe(quirk) { server in
            try server.needs(.handler)
            let (test, description) = (server.test, "\(method) \(path)\(body.isEmpty ? "" : " with \(body)")")
            let request = TransportRequest(
                method: method, url: "\(test.client.baseURL)/api/v1\(path)",
                headers: RawCaller.client(test.client).headers + [HeaderField("Content-Type", "application/json")],
                body: Array(body.utf8))
            for _ in 1...2 {
                do {
                    let response = RawResponse(try await test.recorder.once(request, timeout: test.options.timeout))
                    return Result(
                        present: false, absent: response.matches(otherwise),
                        "\(description) returns \(response.summary)")
                } catch TransportError.unreachable {
                    _ = try await server.read("/healthcheck")
                }
            }
            return Result(.present, "\(description) closes the connection")
        }
    }

    static let cluster: [Probe] = [
        unknownNode("cluster-faults-are-server-errors", "promote-node", present: .error(500, "node"))
            .explains(
                row: 101, "a node that does not exist is a 500",
                [.init("cluster: * knows no node 999999", .status(404, found: 500))]
            )
            .explains(
                row: 102, "forcing a rebuild on a node other than the seed is a 500",
                [.init("cluster: /cluster/force-rebuild?seedNodeId=999999 is refused", .status(400, found: 500))]),
        unknownNode("unknown-nodes-removed", "remove-node", present: 200)
            .explains(
                row: 101, "a node that does not exist is a 500, or a 200 when it is removed",
                [.init("cluster: removeNode knows no node 999999", .status(404, found: 200))]),
    ]

    private static func unknownNode(_ quirk: String, _ action: String, present: RawResponse.Pattern) -> Probe {
        Probe(quirk) { server in
            try server.needs(.cluster)
            return try await server.send("POST", "/cluster/\(action)?nodeId=\(RowID.unknown)")
                .decides("\(action) of an unknown node", present: present, absent: .error(404, "node"))
        }
    }
}
