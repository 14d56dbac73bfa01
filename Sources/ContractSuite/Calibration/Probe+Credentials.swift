import ContractReport
import Scheduler0Client
import WireJSON

/// Probes of credentials and authentication.
extension Probe {
    static let credentials: [Probe] = [
        Probe("scopes-required") { server in
            try await server.send("POST", "/credentials", ["createdBy": server.author])
                .decides("a credential without scopes", present: .error(400, "scope"), absent: 201)
        },
        Probe("plaintext-secret-only") { server in
            let row = try await server.credential()
            let fields = ["apiSecret", "plaintextSecret"].filter { row[$0]?.stringValue?.isEmpty == false }
            return Result(
                present: fields == ["plaintextSecret"], absent: fields.contains("apiSecret"),
                "a new credential has \(fields.isEmpty ? "no secret" : fields.joined(separator: " and "))")
        },
        Probe("archived-authenticates") { server in
            let row = try await server.credential()
            let (path, caller) = ("/credentials/\(try server.id(of: row))", server.caller(row))
            try await server.test.raw("GET", path, as: caller).required(200)
            try await server.update(path, ["archived": true]).required(200)
            guard try await server.read(path)["archived"] == true else {
                return Result(.unrecognized, "PUT does not archive a credential")
            }
            return try await server.test.raw("GET", "/projects?limit=1&offset=0", as: caller)
                .decides("a request with an archived key", present: 200, absent: 401)
        }
        .explains(
            row: 26, "an archived credential still authenticates",
            [.init("authentication: an archived credential no longer authenticates", .accepted(insteadOf: 401))]),
        Probe("account-header-everywhere") { server in
            let caller = server.caller(try await server.credential())
            try await server.test.raw("GET", "/features", as: caller).required(200)
            let headers = caller.headers.filter { $0.name != "X-Account-ID" }
            return try await server.test.raw("GET", "/features", as: .headers(headers))
                .decides("GET /features without X-Account-ID", present: 401, absent: 200)
        }
        .explains(
            row: 17, "an admin key is rejected for every account but its own",
            ["*Account", "*AccountTokens", "*ExecutionCount*", "getAIUsage"].flatMap {
                operation -> [KnownDeviation.Sign] in
                [
                    .init("scopes: \(operation) is allowed with admin", .wrongStatus(403)),
                    .init("path-ids: \(operation) returns 404 *", .status(404, found: 403)),
                ]
            }),
        Probe("missing-account-is-server-error") { server in
            try server.needs(server.test.callers.login != nil, SkipReason.noLogin)
            let caller = RawCaller.headers(server.test.client.authentication.headers)
            return try await server.test.raw("GET", "/ai/settings", as: caller).decides(
                "GET /ai/settings without X-Account-ID", present: .error(500, "account"), absent: .error(400, "account")
            )
        }
        .explains(
            row: 55, "a missing account header is a 500 where the handler reads it",
            ["*LocalExecutor*", "*LocalExecutions", "*AISettings", "*PromptRequests"].map {
                .init("account-header: \($0) with *", .status(400, found: 500))
            }),
        Probe("unknown-credential-is-bad-request") { server in
            try await server.send("GET", "/credentials/\(RowID.unknown)")
                .decides("GET of an unknown credential", present: .error(400, "404"), absent: .error(404, "credential"))
        }
        .explains(
            row: 46, "a credential that does not exist is a 400",
            [
                .init("path-ids: *Credential returns 404 *", .status(404, found: 400)),
                .init("credentials: a deleted credential cannot be *", .status(404, found: 400)),
                .init("isolation: credentials of another account cannot be *", .status(404, found: 400)),
            ]),
        Probe("body-id-wins") { server in
            let inPath = try server.id(of: await server.credential())
            let inBody = try server.id(of: await server.credential())
            try await server.update("/credentials/\(inPath)", ["id": .int(inBody), "archived": true]).required(200)
            var changed: [Int64] = []
            for id in [inPath, inBody] where try await server.read("/credentials/\(id)")["archived"] == true {
                changed.append(id)
            }
            return Result(
                present: changed == [inBody], absent: changed == [inPath],
                "PUT /credentials/\(inPath) with id \(inBody) in the body changes \(changed)")
        },
    ]
}

extension Prober {
    fileprivate func caller(_ credential: JSON) -> RawCaller {
        let secret = credential["plaintextSecret"]?.stringValue ?? credential["apiSecret"]?.stringValue ?? ""
        return .client(test.client.authenticated(by: .key(credential["apiKey"]?.stringValue ?? "", secret: secret)))
    }
}
