import CivilTime
import Scheduler0API
import Scheduler0Client

/// Checks that the parameters of the execution log and its analytics have their whole effect.
struct ExecutionInputs {
    /// A job with several reported rows.
    let job: Int64
    let test: TestContext

    func check() async throws(Stop) {
        let client = test.client
        try await test.check("a page of the log has as many rows as its limit", "listExecutions") {
            try await test.despiteOtherRuns {
                for query in [ExecutionQuery(), .init(limit: 3, jobID: job), .init(limit: 100)] {
                    let page = try await client.listExecutions(query)
                    try test.expectEqual(Int64(page.items.count), min(query.limit ?? page.limit, page.total), "rows:")
                }
            }
        }
        try await test.check("the log has the newest row first by default", "listExecutions") {
            let dates = try await client.listExecutions(.init(limit: 100)).items.compactMap(\.dateCreated?.instant)
            try test.expect(dates == dates.sorted(by: >), "descending dateCreated", found: dates)
        }
        try await test.check("the time of day counts in the dates that bound the log", "listExecutions") {
            let dates = try await client.listExecutions(.init(limit: 100, jobID: job)).items.compactMap(
                \.dateCreated?.instant)
            let before = Timestamp(try test.require(dates.min(), "a row") - .minutes(1))
            let after = Timestamp(try test.require(dates.max(), "a row") + .minutes(1))
            for query in [ExecutionQuery(endDate: before, jobID: job), .init(startDate: after, jobID: job)] {
                try test.expectEqual(await client.listExecutions(query).total, 0, "rows outside the dates:")
            }
        }
        try await test.check("a reported row keeps its jobQueueVersion", "listExecutions") {
            let rows = try await test.reportedRows(of: job, prefix: "suite-", count: 1)
            try test.expectEqual(Set(rows.map(\.jobQueueVersion)), [1], "jobQueueVersion")
        }
        try await test.check("the totals count the successes and the plans of the log", "getExecutionTotals") {
            for state in [ExecutionState.success, .scheduled] {
                let count = try await test.totalAndLog(of: state)
                try test.expectEqual(count.total, count.logged, "\(state)")
            }
        }
        try await test.check("analytics cover six hours on each side of the given time", "getExecutionAnalytics") {
            let window = try await client.getExecutionAnalytics(startDate: "2004-02-29", startTime: "21:00")
            let ends = [
                "\(window.startDate) \(window.startTime.prefix(5))", "\(window.endDate) \(window.endTime.prefix(5))",
            ]
            try test.expectEqual(ends, ["2004-02-29 15:00", "2004-03-01 03:00"], "the window")
            try test.expectEqual(
                window.points.count { $0.scheduled != 0 || $0.success != 0 || $0.failed != 0 }, 0, "points with runs:")
        }
    }
}
