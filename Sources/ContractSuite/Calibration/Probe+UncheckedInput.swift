import ContractReport
import Scheduler0Client
import WireJSON

/// Probes of input that only one of the documentation and the real server rejects.
extension Probe {
    static let uncheckedInput: [Probe] = [
        Probe("zero-is-a-value") { server in
            try await server.send("GET", "/jobs?limit=1&offset=0&projectId=0")
                .decides("GET /jobs with projectId 0", present: .error(400, "project"), absent: 200)
        },
        Probe("deleting-twice-succeeds") { server in
            let response = try await server.delete("/executors/\(server.deletedExecutor())")
            let isUnknown = response.matches(.error(404, "executor")) || response.matches(.error(400, "account id"))
            return Result(
                present: response.matches(204), absent: isUnknown,
                "DELETE of a deleted executor returns \(response.summary)")
        },
        Probe("negative-retries-accepted") { server in
            try await server.postJob(["retryMax": -1])
                .decides("a job with retryMax -1", present: 202, absent: .error(400, "retry"))
        },
        Probe("negative-offsets-unchecked") { server in
            try await server.send("GET", "/executions?limit=1&offset=-1&jobId=\(RowID.unknown)")
                .decides("GET /executions with offset -1", present: 200, absent: .error(400, "offset"))
        },
        Probe("unknown-accounts-unchecked") { server in
            try server.needs(server.test.callers.login != nil, SkipReason.noLogin)
            // A server without accounts ignores the header.
            _ = try await server.read("/accounts/\(server.test.home.account)")
            let client = server.test.client
            let caller = RawCaller.client(client.authenticated(by: client.authentication, account: RowID.unknown))
            return try await server.test.raw("GET", "/projects?limit=1&offset=0", as: caller)
                .decides("GET /projects of an unknown account", present: 200, absent: .error(400, "account"))
        },
        Probe("trailing-text-ignored") { server in
            try server.needsMayHarm("sends an invalid update of the AI settings")
            return try await server.send("PUT", "/ai/settings")
                .decides("PUT /ai/settings without a body", present: .error(422, "EOF"), absent: .error(400, "body"))
        },
    ]
}
