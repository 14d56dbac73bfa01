import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// The execution log: filters, order, analytics, totals, cleaning up. Read in source: server-behaviour 7.
enum ExecutionScenario {
    static let scenario = Scenario("executions", "the execution log, its filters and totals") {
        test async throws(Stop) in
        let client = test.client
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) }),
            let job = try await test.check(
                "reported runs reach the log", "createJobs", { try await logged(fixture, test) })
        else { return }
        try await filters(job, fixture, test)
        try await ExecutionInputs(job: job, test: test).check()
        try await order(job, test)
        try await refusals(test)
        try await analytics(job, test)
        try await test.check("the totals agree with the account's log", "getExecutionTotals") {
            try test.expectEqual(await client.getExecutionTotals().accountID, test.home.account, "the account")
            let failed = try await test.totalAndLog(of: .failed)
            try test.expectEqual(failed.total, failed.logged, "failures as the log has them:")
        }
        try await cleanUp(job, test)
    }

    private static let rowCount = 7

    private static func logged(_ fixture: JobFixture, _ test: TestContext) async throws -> Int64 {
        let made = try await test.made(by: test.client, [fixture.job()])
        let job = try test.require(made.first?.id, "a job")
        // A row in state 0 is not counted against the quota.
        let states: [ExecutionState] = test.maySpendExecutions ? [.failed, .success, .success] : [.scheduled]
        let rows = (0..<rowCount).map { index in
            LocalExecutionReport(
                jobID: job, uniqueID: "suite-\(index)", state: states[index % states.count],
                lastExecutionTime: Timestamp(text: "2026-03-0\((index * 3) % rowCount + 1)T09:00:00Z"),
                nextExecutionTime: Timestamp(text: "2026-04-0\((index * 5) % rowCount + 1)T09:00:00Z"),
                executionVersion: Int64(index + 1), jobQueueVersion: 1)
        }
        // Without a row of another job and project, a filter that does nothing would pass.
        let other = try await JobFixture(test)
        let otherJob = try test.require(try await test.made(by: test.client, [other.job()]).first?.id, "a job")
        var otherRow = rows[0]
        otherRow.jobID = otherJob
        otherRow.uniqueID = "other"
        otherRow.state = .scheduled
        // The real server's page has 50 rows. So many are not left in the user's log.
        let otherRows = Array(repeating: otherRow, count: test.callers.ownsHome ? 45 : 4)
        _ = try await test.client.reportLocalExecutions(other.executor, otherRows)
        try test.expectEqual(
            try await test.client.reportLocalExecutions(fixture.executor, rows).committed, Int64(rowCount), "committed")
        let count = try await test.reportedRows(of: job, prefix: "suite-", count: rowCount).count
        guard count == rowCount else {
            throw Mismatch(
                expected: "\(rowCount) reported rows in the log", found: "\(count)",
                formerExpected: "rows right after the report: \(rowCount)")
        }
        return job
    }

    private static func filters(_ job: Int64, _ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        let client = test.client
        try await test.check("the log can be filtered by job, project and state", "listExecutions") {
            let all = try await client.listExecutions(.init(limit: 100, jobID: job))
            let filtered = test.recorder.last
            let reported = all.items.filter { $0.jobID == job && $0.uniqueID.hasPrefix("suite-") }
            try test.expectEqual(reported.count, rowCount, "reported rows:")
            try test.expectEqual(
                reported.map(\.executionVersion).sorted(), (1...Int64(rowCount)).map(\.self), "their versions:")
            for state in [ExecutionState.success, .failed, .scheduled] {
                let some = try await client.listExecutions(.init(limit: 100, jobID: job, state: state))
                try test.expect(some.items.allSatisfy { $0.state == state }, "rows of state \(state) only")
                try test.expectEqual(
                    some.total, Int64(all.items.count { $0.state == state }), "rows of state \(state):")
            }
            let project = try await client.listExecutions(.init(limit: 100, projectID: fixture.project))
            if all.items.contains(where: { $0.jobID != job }) {
                throw Mismatch(
                    expected: "the filter jobId to apply", found: "rows of other jobs", source: filtered,
                    formerExpected: project.total == all.total
                        ? "rows of a job that does not exist: 0" : "rows of the project: 0")
            }
            try test.expectEqual(project.total, all.total, "rows of the project:")
            let other = try await client.listExecutions(.init(limit: 100, jobID: RowID.unknown))
            try test.expectEqual(other.total, 0, "rows of a job that does not exist:")
        }
        try await test.check("a jobId or projectId of 0 does not filter the log", "listExecutions") {
            try await test.despiteOtherRuns {
                let all = try await client.listExecutions(.init(limit: 1))
                let zero = try await client.listExecutions(.init(limit: 1, projectID: 0, jobID: 0))
                try test.expectEqual(zero.total, all.total, "the total of the whole log:")
            }
        }
        try await test.check("dates bound the log, both ends included", "listExecutions") {
            let row = try test.require(
                try await client.listExecutions(.init(limit: 1, jobID: job)).items.first, "a row")
            let date = try test.require(row.dateCreated, "dateCreated")
            let same = try await client.listExecutions(.init(limit: 100, startDate: date, endDate: date, jobID: job))
            try test.expect(same.items.contains { $0.id == row.id }, "row \(row.id), written at \(date.text)")
            let past = try await client.listExecutions(.init(limit: 1, endDate: "2000-01-01T00:00:00Z", jobID: job))
            try test.expectEqual(past.total, 0, "rows before 2000:")
            let future = try await client.listExecutions(
                .init(limit: 1, startDate: "2999-01-01T00:00:00+01:00", jobID: job))
            try test.expectEqual(future.total, 0, "rows after 2999:")
        }
        try await test.check("the dates that bound the log may have any offset", "listExecutions") {
            let row = try test.require(
                try await client.listExecutions(.init(limit: 1, jobID: job)).items.first, "a row")
            let date = try test.require(row.dateCreated?.instant, "dateCreated")
            let start = Timestamp(text: (date - .minutes(1)).rfc3339(offsetSeconds: 9 * 3600))
            let end = Timestamp(text: (date + .minutes(1)).rfc3339(offsetSeconds: -5 * 3600))
            let page = try await client.listExecutions(.init(limit: 100, startDate: start, endDate: end, jobID: job))
            try test.expect(page.items.contains { $0.id == row.id }, "row \(row.id) between the dates", found: "none")
        }
        try await test.check("pages make up the log", "listExecutions") {
            // Rows of one report can have the same dateCreated, and then no fixed order.
            let all = try await client.listExecutions(.init(limit: 100, jobID: job, orderBy: .nextExecutionDateTime))
            let ids = try await test.rowsOfAllPages {
                try await client.listExecutions(
                    .init(limit: 3, offset: $0, jobID: job, orderBy: .nextExecutionDateTime))
            }.map(\.id)
            try test.expectEqual(ids, all.items.map(\.id), "all rows, each once, in order:")
            let none = try await client.listExecutions(.init(limit: 3, offset: 1000, jobID: job))
            try test.expectEqual(none.items.count, 0, "rows beyond the end:")
            try test.expectEqual(none.total, all.total, "the total all the same:")
        }
        let size = test.recorder.pageSizes(of: "executions").standard
        try await test.check("without limit a page of the log has \(size) rows", "listExecutions") {
            let page = try await client.listExecutions()
            try test.expectEqual(page.limit, size, "limit")
        }
        try await test.check("without offset the log starts at its first row", "listExecutions") {
            try test.expectEqual(try await client.listExecutions().offset, 0, "offset")
        }
    }

    private static func order(_ job: Int64, _ test: TestContext) async throws(Stop) {
        for column in ExecutionQuery.Column.allCases {
            try await test.check("the log is ordered by \(column.rawValue), both ways", "listExecutions") {
                for direction in SortDirection.allCases {
                    let page = try await test.client.listExecutions(
                        .init(limit: 100, jobID: job, orderBy: column, direction: direction))
                    let dates = page.items.filter { $0.uniqueID.hasPrefix("suite-") }.compactMap { row -> Instant? in
                        switch column {
                        case .dateCreated: row.dateCreated?.instant
                        case .lastExecutionDateTime: row.lastExecutionDatetime?.instant
                        case .nextExecutionDateTime: row.nextExecutionDatetime?.instant
                        }
                    }
                    let sorted = direction == .ascending ? dates.sorted() : dates.sorted(by: >)
                    try test.expectEqual(dates, sorted, "dates \(direction):", about: .value("dates"))
                }
            }
        }
    }

    private static func refusals(_ test: TestContext) async throws(Stop) {
        for (query, word) in [
            ("limit=abc", "limit"), ("offset=abc", "offset"), ("startDate=yesterday", "startDate"),
            ("endDate=2026-01-01", "endDate"), ("projectId=abc", "projectId"), ("jobId=abc", "jobId"),
            ("state=done", "state"), ("orderBy=id", "orderBy"),
        ] {
            try await test.check("/executions?\(query) is refused", "listExecutions") {
                try test.expect(try await test.raw("GET", "/executions?\(query)"), status: 400, word)
            }
        }
    }

    private static func analytics(_ job: Int64, _ test: TestContext) async throws(Stop) {
        let client = test.client
        let result = try await test.check(
            "the points of analytics ascend from the start of the window to its end", "getExecutionAnalytics"
        ) {
            // The newest row of the whole log may be days away from the rows that this scenario reported.
            let row = try test.require(
                try await client.listExecutions(.init(limit: 1, jobID: job)).items.first, "a row")
            let text = try test.require(row.dateCreated?.instant?.rfc3339(), "dateCreated")
            let read = {
                try await client.getExecutionAnalytics(
                    startDate: String(text.prefix(10)), startTime: String(text.dropFirst(11).prefix(5)))
            }
            var result = try await test.counter(read) {
                !test.maySpendExecutions || $0.points.contains { $0.failed > 0 }
            }
            // What has come late must stay.
            if test.hasLaggingCounter { result = try await read() }
            try test.expectEqual(result.accountID, test.home.account, "the account")
            let stamps = result.points.map { "\($0.date)T\($0.time)Z" }
            try test.expectEqual(stamps, stamps.sorted(), "points in ascending order:")
            try test.expectEqual(Set(stamps).count, stamps.count, "each point once:")
            try test.expectEqual(
                stamps.first, "\(result.startDate)T\(result.startTime)Z", "the first point at the start:")
            try test.expectEqual(stamps.last, "\(result.endDate)T\(result.endTime)Z", "the last point at the end:")
            return result
        }
        if let result {
            try await test.check("analytics have one point a minute", "getExecutionAnalytics") {
                try test.expectEqual(result.points.count, 12 * 60 + 1, "points:")
            }
            try await test.check("analytics count the reported runs", "getExecutionAnalytics") {
                try test.requireExecutions()
                let failed = result.points.reduce(0) { $0 + $1.failed }
                let success = result.points.reduce(0) { $0 + $1.success }
                try test.expect(failed > 0 && success > 0, "successes and failures counted", found: (success, failed))
                let totals = try await test.counter {
                    try await client.getExecutionTotals()
                } until: {
                    failed <= $0.failed && success <= $0.success
                }
                try test.expect(
                    failed <= totals.failed && success <= totals.success, "no more than the totals",
                    found: (success, failed))
            }
        }
        for (query, word) in [
            ("startTime=00:00", "startDate"), ("startDate=2026-01-01", "startTime"),
            ("startDate=1.1.2026&startTime=00:00", "startDate"), ("startDate=2026-13-01&startTime=00:00", "startDate"),
            ("startDate=2026-01-01&startTime=9:00", "startTime"), ("startDate=2026-01-01&startTime=25:00", "startTime"),
        ] {
            try await test.check("analytics with \(query) are refused", "getExecutionAnalytics") {
                try test.expect(try await test.raw("GET", "/executions/analytics?\(query)"), status: 400, word)
            }
        }
    }

    private static func cleanUp(_ job: Int64, _ test: TestContext) async throws(Stop) {
        if !test.callers.ownsHome, let reason = test.permissions.objection(to: .usersAccount) {
            return test.skip(
                "cleaning up the log keeps recent rows", "cleanupOldExecutionLogs", because: reason)
        }
        let account = String(test.home.account)
        try await test.check("cleaning up the log keeps recent rows", "cleanupOldExecutionLogs") {
            let before = try await test.client.listExecutions(.init(limit: 1, jobID: job)).total
            let done = try await test.client.cleanupOldExecutionLogs(.init(accountID: account, retentionMonths: 1))
            test.expectWording(done.message, account)
            try test.expectEqual(
                try await test.client.listExecutions(.init(limit: 1, jobID: job)).total, before, "rows:")
        }
        for (title, body, word) in [
            ("without account", ["retentionMonths": 1], "accountId"),
            ("with an account that is no number", ["accountId": "abc", "retentionMonths": 1], "account"),
            ("of another account", ["accountId": "999999999", "retentionMonths": 1], "mismatch"),
            ("of 0 months", ["accountId": .string(account), "retentionMonths": 0], "retentionMonths"),
            ("without months", ["accountId": .string(account)], "retentionMonths"),
        ] as [(String, JSON, String)] {
            try await test.check("cleaning up \(title) is refused", "cleanupOldExecutionLogs") {
                let answer = try await test.raw("POST", "/executions/cleanup-old-logs", body)
                try test.expect(answer, status: 400, word)
            }
        }
    }
}
