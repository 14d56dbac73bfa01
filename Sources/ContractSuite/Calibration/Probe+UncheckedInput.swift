import ContractReport
import Scheduler0Client
import WireJSON

/// Probes of input that only one of the documentation and the real server rejects.
extension Probe {
    static let uncheckedInput: [Probe] = [
        Probe("zero-is-a-value") { server in
            try await server.send("GET", "/jobs?limit=1&offset=0&projectId=0")
                .decides("GET /jobs with projectId 0", present: .error(400, "project"), absent: 200)
        }
        .explains(
            row: 112, "adding feature 0 is a 404",
            [
                .init("features: addFeatureToAccount with {} is refused", .status(400, found: 404)),
                .init("features: addFeatureToAccount with *:0} is refused", .status(400, found: 404)),
            ]),
        Probe("deleting-twice-succeeds") { server in
            let response = try await server.delete("/executors/\(server.deletedExecutor())")
            let isUnknown = response.matches(.error(404, "executor")) || response.matches(.error(400, "account id"))
            return Result(
                present: response.matches(204), absent: isUnknown,
                "DELETE of a deleted executor returns \(response.summary)")
        }
        .explains(
            row: 115, "a credential or an executor can be deleted twice",
            [
                .init("credentials: a deleted credential cannot be deleted again", .status(404, found: 204)),
                .init("executors: a deleted executor cannot be deleted again", .status(404, found: 204)),
            ]),
        Probe("negative-retries-accepted") { server in
            try await server.postJob(["retryMax": -1])
                .decides("a job with retryMax -1", present: 202, absent: .error(400, "retry"))
        }
        .explains(
            row: 117, "a negative retryMax is stored",
            [.init("job-rules: a job with -1 retries is refused", .status(400, found: 202))]),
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
        }
        .explains(
            row: 120, "the operator's request for an unknown account is not rejected",
            [
                .init("account-header: * with an unknown account is refused", .status(400, found: 200)),
                .init("account-header: getAsyncTask with an unknown account is refused", .status(400, found: 404)),
                .init("path-ids: add*ToAccount returns 404 *", .status(404, found: 500)),
                .init("path-ids: getAIUsage returns 404 *", .status(404, found: 500)),
                .init("path-ids: remove*FromAccount returns 404 *", .accepted(insteadOf: 404)),
            ]),
        Probe("trailing-text-ignored") { server in
            try server.needs(server.test.callers.ownsHome, SkipReason.noOwnAccount)
            return try await server.send("PUT", "/ai/settings")
                .decides("PUT /ai/settings without a body", present: .error(422, "EOF"), absent: .error(400, "body"))
        }
        .explains(
            row: 122, "accounts and AI settings ignore text after the JSON, and settings without a body are a 422",
            [
                .init("bodies: update*AISettings needs a body", .status(400, found: 422)),
                .init("bodies: update*AISettings refuses the body *}}", .status(422, found: 200)),
                .init("bodies: increaseExecutionCount refuses the body *}}", .status(400, found: 200)),
                .init("bodies: addFeatureToAccount refuses the body *}}", .status(400, found: 404)),
            ]),
    ]
}
