import ContractReport
import WireJSON

/// Probes of lists and the execution log.
extension Probe {
    static let emptyLists: [Probe] = [
        Probe("empty-executor-list-is-short") { server in
            let keys = try await server.emptyExecutorList().objectValue?.keys.sorted() ?? []
            return Result(
                present: keys == ["limit"], absent: keys == ["executors", "limit", "offset", "total"],
                "an empty list of executors has the fields \(keys.joined(separator: ", "))")
        }
        .explains(
            row: 61, "the list of executors omits an offset of 0",
            [.init("paging: /executors* returns its limit, offset and total", .value("offset", found: "none"))]),
        Probe("empty-list-unchecked") { server in
            _ = try await server.emptyExecutorList()
            let response = try await server.send("GET", "/executors?orderBy=nonsense")
            return Result(
                present: response.matches(200), absent: [400, 500].contains { response.matches(.error($0, "order")) },
                "an empty list with an invalid orderBy returns \(response.summary)")
        },
    ]

    static let lists: [Probe] = [
        Probe("order-by-modified-by-fails") { server in
            let path = "/jobs?limit=1&offset=0&projectId=\(try await server.projectID().text)&orderBy=modified_by"
            return try await server.send("GET", path)
                .decides("orderBy=modified_by", present: .error(500, "modified_by"), absent: 200)
        }
        .explains(
            row: 29, "lists cannot be ordered by modified_by",
            [.init("paging: * is ordered by modified_by, both ways", .status(200, found: nil))]),
        Probe("zero-limit-refused") { server in
            try await server.send("GET", "/executions?limit=0&offset=0")
                .decides("GET /executions?limit=0", present: .error(400, "limit"), absent: 200)
        },
        Probe("executor-list-errors-are-server-errors") { server in
            _ = try await server.executor()
            return try await server.send("GET", "/executors?orderBy=nonsense").decides(
                "GET /executors with an invalid orderBy", present: .error(500, "order"), absent: .error(400, "order"))
        }
        .explains(
            row: 59, "an invalid order for the list of executors is a 500",
            [.init("paging: /executors?order* is refused", .wrongStatus(500))]),
        Probe("empty-page-is-null") { server in
            let rows = try await server.read("/executions?limit=1&jobId=\(RowID.unknown)")["executions"]
            return Result(
                present: rows?.isNull == true, absent: rows?.arrayValue?.isEmpty == true,
                "an empty page of executions is \(rows?.text.prefix(20) ?? "missing")")
        },
        Probe("fifty-executions-a-page") { server in
            let limit = try await server.read("/executions?jobId=\(RowID.unknown)").field("limit")
            return Result(present: limit == 50, absent: limit == 10, "the default limit of executions is \(limit.text)")
        }
        .explains(
            row: 15, "the execution log has 50 rows a page",
            [.init("executions: without limit a page of the log has 10 rows", .value("limit", found: "50"))]),
        Probe("order-direction-ignored") { server in
            // Reports in state 0 are not counted against the quota.
            let path = "/executions?limit=50&jobId=\(try await server.reportedJob(states: [0, 0]))"
            var orders: [[JSON]] = []
            for direction in ["ASC", "DESC", "asc"] {
                let page = try await server.read("\(path)&orderBy=lastExecutionDateTime&orderDirection=\(direction)")
                orders.append((page["executions"]?.arrayValue ?? []).map { $0.field("uniqueId") })
            }
            let (isAscending, isDescending) = (orders[2] == orders[0], orders[2] == orders[1])
            let order = isAscending == isDescending ? "in no clear order" : isAscending ? "ascending" : "descending"
            return Result(present: isDescending, absent: isAscending, "orderDirection=asc sorts \(order)")
        },
        Probe("hourly-analytics") { server in
            let window = try await server.read("/executions/analytics?startDate=2026-01-01&startTime=12:00:00")
            let count = window["points"]?.arrayValue?.count ?? 0
            return Result(present: count == 13, absent: count == 721, "analytics of 12 hours have \(count) points")
        }
        .explains(
            row: 20, "analytics count by the hour",
            [.init("executions: analytics have one point a minute", .value("points", found: "13"))]),
    ]
}

extension Prober {
    fileprivate func emptyExecutorList() async throws -> JSON {
        let page = try await read("/executors?limit=1")
        guard page["executors"]?[0] == nil else {
            throw Calibration.Result(.inconclusive, "needs an account without executors")
        }
        return page
    }
}
