import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks how a job's fields are validated. Read in source: server-behaviour 4.4; documented: product decisions, Jobs.
enum JobRuleScenario {
    static let scenario = Scenario("job-rules", "the rules of a job's fields") { test async throws(Stop) in
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) })
        else {
            return
        }
        let good: JSONObject = [
            "projectId": .int(fixture.project), "timezone": "UTC",
            "executorId": fixture.executorID.map(JSON.int) ?? .null,
            "spec": "@daily", "startDate": "2099-01-01T00:00:00Z",
            "createdBy": .string(test.author),
        ]
        // If the server accepts an invalid job, it must neither run it nor search for its next run.
        try await refusals(JSONObject(good.members + [("status", "inactive")]), test)
        try await permissions(good, test)
    }

    private static func refusals(_ good: JSONObject, _ test: TestContext) async throws(Stop) {
        for (title, field, value, word) in [
            ("a spec that is not cron", "spec", "every now and then", "every now and then"),
            ("a spec of 4 fields", "spec", "* * * *", "* * * *"),
            ("a minute of 60 in five fields", "spec", "60 * * * *", "60"),
            ("weekday 7 in five fields", "spec", "0 0 * * 7", "7"),
            ("a minute of 60 in six fields", "spec", "0 60 * * * *", "60"),
            ("weekday 7 in six fields", "spec", "0 0 0 * * 7", "7"),
            ("an unknown timezone", "timezone", "Mars/Olympus", "Mars/Olympus"),
            ("no timezone", "timezone", nil, "timezone"),
            ("timezone Local", "timezone", "Local", "timezone"),
            ("3073 bytes of data", "data", .string(String(repeating: "x", count: 3073)), "3073"),
            ("3074 bytes of data in fewer characters", "data", .string(String(repeating: "é", count: 1537)), "3074"),
            ("16 retries", "retryMax", 16, "retry"),
            ("-1 retries", "retryMax", -1, "retry"),
            ("an unknown status", "status", "asleep", "status"),
            ("an unknown project", "projectId", .int(RowID.unknown), "999999999"),
            ("no project", "projectId", nil, "project"),
            ("an unknown executor", "executorId", .int(RowID.unknown), "999999999"),
        ] as [(String, String, JSON?, String)] {
            try await test.check("a job with \(title) is refused", "createJobs") {
                var job = good
                job[field] = value
                try test.expect(try await test.raw("POST", "/jobs", [.object(job)]), status: 400, word)
            }
        }
        try await test.check("a job with an end before its start is refused", "createJobs") {
            var job = good
            job["startDate"] = "2097-01-02T00:00:00Z"
            job["endDate"] = "2097-01-01T00:00:00Z"
            try test.expect(try await test.raw("POST", "/jobs", [.object(job)]), status: 400, "end date")
        }
        try await test.check("a job with neither spec nor start is refused", "createJobs") {
            var job = good
            job["spec"] = nil
            job["startDate"] = nil
            try test.expect(try await test.raw("POST", "/jobs", [.object(job)]), status: 400, "startDate")
        }
        for (title, field, value) in [
            ("a spec that is a number", "spec", 7), ("a start that is no date", "startDate", "soon"),
            ("retries in words", "retryMax", "two"), ("a half retry", "retryMax", 1.5),
        ] as [(String, String, JSON)] {
            try await test.check("a job with \(title) is refused", "createJobs") {
                var job = good
                job[field] = value
                try test.expect(try await test.raw("POST", "/jobs", [.object(job)]), status: 422, field)
            }
        }
    }

    private static func permissions(_ good: JSONObject, _ test: TestContext) async throws(Stop) {
        for (title, changes) in [
            ("without executor", ["executorId": nil]), ("without createdBy", ["createdBy": nil]),
            ("with 3 retries", ["retryMax": 3]), ("with 15 retries", ["retryMax": 15]),
            ("of six fields", ["spec": "0 30 9 * * 1"]),
            ("of five fields", ["spec": "30 9 * * 1-5"]), ("every 90 minutes", ["spec": "@every 1h30m"]),
            ("with data of 3 KB", ["data": .string(String(repeating: "x", count: 3072))]),
            ("that is switched off", ["status": "inactive"]),
            ("with dates without offset", ["startDate": "2098-01-01T09:00:00", "timezone": "America/New_York"]),
            ("with nulls", ["data": .null, "endDate": .null, "retryMax": .null, "status": .null]),
            ("with an end in the past", ["startDate": "2024-01-01T00:00:00Z", "endDate": "2024-12-31T23:59:59Z"]),
        ] as [(String, [String: JSON?])] {
            try await test.check("a job \(title) is accepted", "createJobs") {
                try test.requireTasks()
                var job = good
                for (field, value) in changes { job[field] = value }
                let answer = try await test.raw("POST", "/jobs", [.object(job)])
                try test.expect(answer, status: 202)
                let requestID = try test.require(answer.taskID, "a request id")
                let task = try await test.finishedTask(requestID, by: test.client)
                let made = try test.require((try? JSON.parse(Array(task.output.utf8)))?[0], "the job in the output")
                let id = try test.require(made["id"]?.intValue, "an id")
                let read = try await test.client.getJob(id)
                if let status = changes["status"], let word = status?.stringValue {
                    try test.expectEqual(read.status?.rawValue, word, "status")
                }
                if let spec = changes["spec"], let text = spec?.stringValue {
                    try test.expectEqual(read.spec, text, "the spec as it was given:")
                }
                try await test.client.deleteJob(id, deletedBy: "contract suite")
            }
        }
    }
}
