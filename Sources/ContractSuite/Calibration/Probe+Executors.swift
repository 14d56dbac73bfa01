import ContractReport
import WireJSON

/// Probes of executors, all of type `local`.
extension Probe {
    static let executors: [Probe] = [
        Probe("unknown-executor-is-zero") { server in
            let response = try await server.send("GET", "/executors/\(RowID.unknown)")
            return Result(
                present: response.matches(200) && response.data["id"]?.intValue == 0,
                absent: response.matches(.error(404, "executor")),
                "GET of an unknown executor returns \(response.summary)")
        }
        .explains(
            row: 24, "an executor that does not exist is returned as an empty one",
            [
                .init("scopes: getExecutor *", .row(0)), .init("path-ids: getExecutor *", .row(0)),
                .init("path-ids: updateExecutor *", .row(0)),
                .init("isolation: executors of another account cannot be changed", .row(0)),
                .init("isolation: executors of another account cannot be changed", .status(404, found: 200)),
                .init("path-ids: getExecutor returns 404 *", .status(404, found: 200)),
                .init("path-ids: updateExecutor returns 404 *", .status(404, found: 200)),
                .init("isolation: executors of another account cannot be read", .row(0)),
                .init("isolation: executors of another account cannot be read", .status(404, found: 200)),
            ]
        )
        .explains(
            row: 91, "a deleted executor can still be read",
            [.init("executors: a deleted executor cannot be read", .accepted(insteadOf: 404))]),
        Probe("unknown-executor-delete-is-bad-request") { server in
            var response = try await server.delete("/executors/\(server.deletedExecutor())")
            // This server lets a deleted executor be deleted again, so try an ID that has never existed.
            if response.status == 204 { response = try await server.delete("/executors/\(RowID.unknown)") }
            return response.decides(
                "DELETE of an unknown executor", present: .error(400, "account id"), absent: .error(404, "executor"))
        }
        .explains(
            row: 47,
            "an executor that does not exist is a 400 when it is deleted",
            [
                .init("executors: a deleted executor cannot be deleted again", .status(404, found: 400)),
                .init("path-ids: deleteExecutor returns 404 *", .status(404, found: 400)),
                .init("isolation: executors of another account cannot be deleted", .status(404, found: 400)),
            ]),
        Probe("deleted-executors-work") { server in
            try await server.send("GET", "/local-executors/\(server.deletedExecutor())/jobs")
                .decides("a pull by a deleted executor", present: 200, absent: .error(404, "executor"))
        },
        Probe("executor-update-needs-type") { server in
            let fields: JSONObject = ["name": .string(server.test.unique()), "command": "true"]
            return try await server.update("/executors/\(server.executor())", fields)
                .decides("PUT of an executor without type", present: .error(400, "type"), absent: 200)
        },
        Probe("executor-update-clears") { server in
            let name = server.test.unique()
            let path = "/executors/\(try await server.executor(["name": .string(name)]))"
            try await server.update(path, ["type": "local", "command": "false"]).required(200)
            let row = try await server.read(path)
            let (found, isUpdated) = (row["name"]?.stringValue ?? "", row["command"] == "false")
            return Result(
                present: isUpdated && found.isEmpty, absent: isUpdated && found == name,
                "after a PUT without name, the name is \(found == name ? "unchanged" : "\"\(found)\"")")
        }
        .explains(
            row: 89, "updating an executor clears the fields that the request leaves out",
            [.init("consistency: updateExecutor keeps *", .value("name"))]),
        Probe("executor-update-answers-first") { server in
            var id = try await server.executor()
            if id == 1 { id = try await server.executor() }
            let fields: JSONObject = ["name": .string(server.test.unique()), "type": "local", "command": "true"]
            let found = try await server.update("/executors/\(id)", fields).required(200).field("id")
            // Executor 1 of another account is returned as an empty row.
            return Result(
                present: found == 0 || found == 1, absent: found == .int(id),
                "PUT of executor \(id) returns executor \(found.text)")
        }
        .explains(
            row: 23, "updating an executor returns a different one",
            // The response is executor 1, or an empty row if executor 1 belongs to another account.
            ["executors: an update returns the updated executor", "consistency: updateExecutor returns *"]
                .flatMap {
                    [KnownDeviation.Sign($0, .row(0)), KnownDeviation.Sign($0, .row(1))]
                }),
        Probe("any-executor-type") { server in
            try await server.postExecutor(["type": "my-local-type"])
                .decides("an executor of type my-local-type", present: 201, absent: .error(400, "type"))
        },
        Probe("new-executors-are-trimmed") { server in
            let name = server.test.unique()
            let found = try await server.postExecutor(["name": .string(" \(name) ")]).required(201).field("name")
            return Result(
                present: found == .string(name), absent: found == .string(" \(name) "),
                "an executor's name is returned \(found == .string(name) ? "without" : "with") the spaces around it")
        },
        Probe("pull-lists-inactive-jobs") { server in
            let executor = try await server.executor()
            let inactive = try await server.job(["executorId": .int(executor)])
            let active = try await server.job(["executorId": .int(executor), "status": "active"])
            let jobs = try await server.read("/local-executors/\(executor)/jobs").arrayValue ?? []
            let ids = Set(jobs.compactMap { $0["id"]?.intValue })
            return Result(
                present: ids == [active, inactive], absent: ids == [active],
                "of one active and one inactive job, a pull returns \(jobs.count)")
        }
        .explains(
            row: 21, "a pull also returns inactive jobs",
            [.init("local-executors: a pull leaves inactive jobs out", .value("active jobs"))]),
        Probe("any-report-state") { server in
            // Without a uniqueId the report is neither logged nor counted against the quota.
            let report: JSON = ["jobId": .int(try await server.job()), "state": 7]
            return try await server.send("POST", "/local-executors/\(server.executor())/executions", [report])
                .decides("a report with state 7", present: 200, absent: .error(400, "state"))
        },
        Probe("reported-jobs-stay-active") { server in
            try server.needs(.usersExecutions)
            let job = try await server.reportedJob(states: [1], ["spec": nil, "status": "active"])
            let status = try await server.read("/jobs/\(job)").field("status")
            return Result(
                present: status == "active", absent: status == "inactive",
                "after its reported run, a one-time job is \(status.text)")
        },
        Probe("report-times-need-offset") { server in
            // A row in state 0 is not counted against the quota.
            let job = try await server.reportedJob(states: [0], offset: "")
            let rows = try await server.read("/executions?jobId=\(job)&limit=50")["executions"]?.arrayValue ?? []
            guard rows.count == 1 else { return Result(.inconclusive, "the log has \(rows.count) rows for one report") }
            let time = rows[0].field("lastExecutionDatetime")
            return Result(
                present: time.isUnsetDate, absent: !time.isUnsetDate && time.instant != nil,
                "a reported time without an offset is logged as \(time.text)")
        },
    ]
}
