import ContractReport
import Scheduler0Client
import WireJSON

/// Probes of how jobs are validated, updated and deleted.
extension Probe {
    /// Four quirks share this summary, because a report has one entry for each row of server-behaviour 13.2.
    private static let jobRuleSummary = "a job needs createdBy, at most 3 retries and future dates, and keeps its spec"

    static let jobRules: [Probe] = [
        // Each spec below has a next run under whichever cron syntax accepts it.
        specs("cron-seconds-first", accepted: "0 0 0 * *", rejected: "0 9 * * MON")
            .explains(
                row: 18, "a cron spec of five fields begins with seconds, so that 7 is a month",
                [.init("job-rules: a job with weekday 7 in five fields is refused", .status(400, found: 202))]),
        specs("cron-library-syntax", accepted: "0 0 9, * * *", rejected: "@daily "),
        rejects("executor-required", "without executorId", ["executorId": .null], .error(400, "executor"))
            .explains(
                row: 7, "a job needs an executor",
                [.init("job-rules: a job without executor is accepted", .status(202, found: 400))]),
        rejects("job-creator-required", "without createdBy", ["createdBy": .null], .error(400, "createdBy"))
            .explains(
                row: 43, jobRuleSummary,
                [.init("job-rules: a job without createdBy is accepted", .status(202, found: 400))]),
        rejects(
            "past-dates-refused", "that starts in 2020", ["startDate": "2020-01-01T00:00:00Z"], .error(400, "past")
        )
        .explains(
            row: 43, jobRuleSummary,
            [.init("job-rules: a job with an end in the past is accepted", .status(202, found: 400))]),
        rejects(
            "dates-need-offset", "with a date without offset", ["startDate": "2099-01-01T00:00:00"],
            .error(422, "parsing time")
        )
        .explains(
            row: 72, "a date needs an offset",
            [.init("job-rules: a job with dates without offset is accepted", .status(202, found: 422))]),
        rejects("strict-job-decoding", "with an empty endDate", ["endDate": ""], .error(422, "parsing time"))
            .explains(
                row: 72, "the error for an invalid date does not name its field",
                [.init("job-rules: a job with a start that is no date is refused", .message, body: "parsing time ")]),
        Probe("retry-max-three") { server in
            let result = try await server.postJob(["retryMax": 4])
                .decides("a job with retryMax 4", present: .error(400, "retry"), absent: 202)
            guard result.outcome == .absent else { return result }
            let account = try await server.test.raw("GET", "/accounts/\(server.test.home.account)")
            try server.needs(account.matches(200), "retryMax 4 is accepted, but the account's features cannot be read")
            let features = account.data["features"]?.arrayValue ?? []
            guard features.contains(where: { ($0["featureId"]?.intValue ?? 1) == 1 }) else { return result }
            return Result(.inconclusive, "the account has feature 1, which lifts the limit")
        }
        .explains(
            row: 43, jobRuleSummary,
            [
                .init("job-rules: a job with 15 retries is accepted", .status(202, found: 400)),
                .init("jobs: an update can raise retryMax above 3", .wrongStatus(400)),
            ]),
        Probe("deleted-owners-accepted") { server in
            try await server.postJob(["executorId": .int(server.deletedExecutor())])
                .decides("a job of a deleted executor", present: 202, absent: .error(400, "executor"))
        },
        Probe("system-account-unchecked") { server in
            try server.needs(.cluster)
            try server.needs(server.test.callers.login != nil, SkipReason.noLogin)
            let client = server.test.client
            let job: JSON = [
                "projectId": .int(RowID.unknown), "executorId": .int(RowID.unknown), "spec": "@yearly",
                "timezone": "Mars/Olympus", "status": "inactive", "createdBy": server.author,
            ]
            let system = RawCaller.client(client.authenticated(by: client.authentication, account: 1))
            return try await server.test.raw("POST", "/jobs", [job], as: system).decides(
                "a System job with an unknown timezone and project", present: .error(400, "project"),
                absent: .error(400, "Mars/Olympus"))
        },
        Probe("task-events-first") { server in
            for _ in 1...3 {
                let response = try await server.submitJob([:])
                try response.required(202)
                let task = try await server.read("/async-tasks/\(response.taskID ?? "")")
                _ = try await server.createdJob(response)
                if task.field("dateCreated").isUnsetDate, task["output"]?.stringValue?.isEmpty != false {
                    return Result(.present, "the first read of a task has no output and no real dateCreated")
                }
            }
            return Result(.inconclusive, "not seen in three tasks, but it depends on timing")
        }
        .explains(row: 28, "a task that ends during its GET must be read again", [.init("*", .value("task"))]),
    ]

    static let jobUpdates: [Probe] = [
        Probe("spec-immutable") { server in
            let path = "/jobs/\(try await server.job())"
            let response = try await server.updateJob(path, ["spec": "0 0 0 2 1 *"])
            let spec = try await server.read(path).field("spec")
            return Result(
                present: response.matches(.error(400, "spec")), absent: response.matches(200) && spec == "0 0 0 2 1 *",
                "PUT of another spec returns \(response.summary); the spec is then \(spec.text)")
        }
        .explains(
            row: 43, jobRuleSummary,
            [
                .init("jobs: an update can change the spec", .wrongStatus(400)),
                .init("jobs: updateJob stores spec", .wrongStatus(400)),

            ]),
        Probe("update-needs-project") { server in
            let path = "/jobs/\(try await server.job())"
            try await server.updateJob(path, ["data": "first"]).required(200)
            return try await server.updateJob(path, ["projectId": .null, "data": "second"])
                .decides("PUT of a job without projectId", present: .error(404, "project"), absent: 200)
        }
        .explains(
            row: 22, "updating a job requires projectId, and never moves the job",
            [
                .init("jobs: an update needs no projectId", .wrongStatus(404))

            ]),
        Probe("update-replaces-job") { server in
            let path = "/jobs/\(try await server.job())"
            return try await server.updateJob(path, ["spec": .null, "startDate": .null])
                .decides(
                    "PUT of a job with only its status", present: .error(400, "either spec or startdate"), absent: 200)
        }
        .explains(
            row: 141, "an update replaces a job, and needs a spec or a future startDate",
            [
                .init("jobs: an update changes only the fields that it names", .wrongStatus(400), body: "either spec"),
                .init("jobs: an update keeps the dates of a job outside UTC", .wrongStatus(400), body: "either spec"),
                .init("jobs: a change to a job with an end in the past is accepted", .wrongStatus(400), body: "past"),
            ]
                + ["data", "retryMax", "startDate", "endDate", "status"].flatMap { field -> [KnownDeviation.Sign] in
                    [
                        .init("jobs: an update without \(field) keeps it", .value(field)),
                        .init("jobs: null and empty values change nothing in an update", .value(field)),
                    ]
                }),
        Probe("deleted-jobs-readable") { server in
            let response = try await server.send("GET", "/jobs/\(server.deletedJob())")
            return Result(
                present: response.matches(200) && response.data["deletedBy"] == server.author,
                absent: response.matches(.error(404, "job")), "GET of a deleted job returns \(response.summary)")
        }
        .explains(
            row: 69, "a deleted job can still be read",
            [
                .init("jobs: a deleted job cannot be *", .accepted(insteadOf: 404)),
                .init("projects: the job of a deleted project cannot be read", .accepted(insteadOf: 404)),
            ]),
        Probe("deleted-jobs-come-back") { server in
            let path = "/jobs/\(try await server.deletedJob())"
            let response = try await server.updateJob(path, [:])
            let read = try await server.send("GET", path)
            let isBack = read.matches(200) && read.data["deletedBy"]?.stringValue?.isEmpty != false
            return Result(
                present: response.matches(200) && isBack, absent: response.matches(.error(404, "job")),
                "PUT of a deleted job returns \(response.summary)")
        },
    ]

    /// With the quirk, the server rejects a job that it otherwise accepts.
    private static func rejects(
        _ quirk: String, _ description: String, _ changes: JSONObject, _ error: RawResponse.Pattern
    ) -> Probe {
        Probe(quirk) { try await $0.postJob(changes).decides("a job \(description)", present: error, absent: 202) }
    }

    /// With the quirk, one spec is accepted and the other rejected. Without it, the reverse.
    private static func specs(_ quirk: String, accepted: String, rejected: String) -> Probe {
        Probe(quirk) { server in
            let first = try await server.postJob(["spec": .string(accepted)])
            let second = try await server.postJob(["spec": .string(rejected)])
            return Result(
                present: first.matches(202) && second.matches(.error(400, "spec")),
                absent: first.matches(.error(400, "spec")) && second.matches(202),
                "spec \"\(accepted)\" returns \(first.status), \"\(rejected)\" returns \(second.status)")
        }
    }
}
