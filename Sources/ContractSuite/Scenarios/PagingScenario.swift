import CivilTime
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks paging and ordering in the lists of credentials, projects, executors and jobs. Read in source:
/// server-behaviour 4.1.
enum PagingScenario {
    private struct List: Sendable {
        let path: String
        let plural: String
        let operationID: String
        let columns: [String]
    }

    private static let lists = [
        List(
            path: "/credentials", plural: "credentials", operationID: "listCredentials",
            columns: CredentialColumn.allCases.map(\.rawValue)),
        List(
            path: "/projects", plural: "projects", operationID: "listProjects",
            columns: ProjectColumn.allCases.map(\.rawValue)),
        List(
            path: "/executors", plural: "executors", operationID: "listExecutors",
            columns: ExecutorColumn.allCases.map(\.rawValue)),
        List(path: "/jobs", plural: "jobs", operationID: "listJobs", columns: JobColumn.allCases.map(\.rawValue)),
    ]

    static let scenario = Scenario("paging", "limits, offsets, orders and totals of the lists") {
        test async throws(Stop) in
        guard try await test.check("rows to list can be made", nil, { try await rows(test) }) != nil else { return }
        let hasJobs = test.permissions.allow(.testCluster(.job))
        for list in lists where hasJobs || list.plural != "jobs" {
            try await limits(list, test)
            try await pages(list, test)
            try await orders(list, test)
            try await CompressedList(collection: list.plural, operationID: list.operationID, test: test).check()
        }
        try await typed(test)
        if let reason = test.permissions.objection(to: .testCluster(.job)) {
            return test.skip("/jobs is paged and ordered", "listJobs", because: reason)
        }
        try await jobsOfProject(test)
    }

    private static let rowCount = 12

    /// No column but the date of creation has the order of the IDs.
    private static let shuffled = [5, 11, 2, 8, 0, 9, 3, 6, 10, 1, 7, 4]

    private static func rows(_ test: TestContext) async throws {
        let client = test.client
        var (projects, executors): ([Int64], [Int64?]) = ([], [])
        var credentials: [Int64] = []
        for index in 0..<rowCount {
            let project = try await client.createProject(
                ProjectCreate(
                    name: test.unique(), description: "row \(test.number(below: 5))", createdBy: test.author))
            projects.append(project.id)
            let executor = ExecutorCreate(
                name: test.unique(), type: .local, createdBy: "maker \(index % 3)", command: "true")
            executors.append(try await test.recorder.ifRouted { try await client.createExecutor(executor).id })
            let credential = CredentialCreate(
                createdBy: "\(test.author) \(index % 3)", scopes: [.read],
                expiresInSeconds: 3600 * Int64(shuffled[index] + 1))
            credentials.append(try await client.createCredential(credential).id)
        }
        func date(in year: Int, _ index: Int) -> Timestamp {
            let day: Int = 10 + shuffled[index % rowCount]
            return Timestamp(text: "\(year)-01-\(day)T12:00:00+01:00")
        }
        let zones = ["UTC", "Europe/Berlin"]
        let specs = ["@daily", "0 9 * * 1", "@hourly"]
        let jobs = (0..<rowCount).map { (index: Int) -> JobCreate in
            JobCreate(
                projectID: projects[index % 4], timezone: zones[index % 2], executorID: executors[shuffled[index]],
                spec: specs[index % 3], startDate: date(in: 2097, index + 1), endDate: date(in: 2098, index + 2),
                retryMax: Int64(index % 4), status: .inactive, createdBy: test.author)
        }
        // The jobs of one batch can have the same date.
        var made: [Job] = []
        for batch in [jobs[..<(rowCount / 2)], jobs[(rowCount / 2)...]] where test.permissions.allow(.testCluster(.job))
        {
            made += try await test.made(by: client, Array(batch))
        }
        // Other scenarios check these updates, which only fill the columns of the last change.
        for (index, author) in [(4, "b"), (9, "a"), (1, "c")] as [(Int, JSON)] {
            var updates: [(path: String, body: JSON)] = [("/credentials/\(credentials[index])", ["modifiedBy": author])]
            if index < made.count {
                updates.append(("/jobs/\(made[index].id)", .object(jobs[index].update(["modifiedBy": author]))))
            }
            if let executor = executors[index] {
                updates.append(
                    (
                        "/executors/\(executor)",
                        ["modifiedBy": author, "name": .string(test.unique()), "type": "local", "command": "true"]
                    ))
            }
            for (path, body) in updates {
                _ = try await test.recorder.unrecorded(
                    test.rawRequest("PUT", path, body.serialized(), nil), timeout: test.options.timeout)
            }
        }
    }

    private static func limits(_ list: List, _ test: TestContext) async throws(Stop) {
        let sizes = test.recorder.pageSizes(of: list.plural)
        // A 429 for up to the usual size would be taken for a rate limit.
        let tooMany = UInt64(max(sizes.maximum, PageSizes.usual)) + 1
        let responses = test.operations[list.operationID]?.contract.responses.map(\.status) ?? []
        for (query, status, word) in [
            ("limit=0", 400, "limit"), ("limit=abc", 400, "abc"), ("limit=1.5", 400, ""),
            ("limit=\(tooMany)", 429, "\(sizes.maximum)"),
            ("limit=-1", 429, ""), ("offset=abc", 400, "abc"), ("orderBy=nonsense", 400, "order by"),
            ("orderBy=id%3BSELECT%201", 400, "order by"), ("orderByDirection=sideways", 400, "direction"),
        ] {
            try await test.check("\(list.path)?\(query) is refused", list.operationID) {
                let response = try await test.raw("GET", "\(list.path)?\(query)")
                // A document without that 429 leaves the status to its other errors.
                if status == 429, !responses.contains(.exact(429)), [400, 422].contains(response.status) { return }
                try test.expect(response, status: status, word)
            }
        }
        for (query, limit, offset) in [
            ("", sizes.standard, 0), ("?limit=&offset=", sizes.standard, 0),
            ("?limit=\(sizes.maximum)", sizes.maximum, 0), ("?limit=1&offset=2", 1, 2),
            ("?offset=3", sizes.standard, 3),
        ] {
            try await test.check("\(list.path)\(query) returns its limit, offset and total", list.operationID) {
                let data = try test.expect(try await test.raw("GET", list.path + query), status: 200).data
                test.recorder.skipIfPagingWasAdded()
                try test.expectEqual(data["limit"]?.intValue, limit, "limit")

                let rows = data[list.plural]?.arrayValue ?? []
                let total = data["total"]?.intValue ?? 0
                try test.expect(total >= rowCount, "a total of \(rowCount) or more", found: total)
                try test.expectEqual(
                    rows.count, Int(min(limit, max(total - Int64(offset), 0))), "the number of rows:")
                try test.expectEqual(data["offset"]?.intValue, Int64(offset), "offset")
            }
        }
    }

    private static func pages(_ list: List, _ test: TestContext) async throws(Stop) {
        try await test.check("the pages of \(list.path) have each row once", list.operationID) {
            let whole = try await ids(list, "limit=100&orderBy=id&orderByDirection=ASC", test)
            var pieces: [Int64] = []
            for offset in stride(from: 0, to: whole.ids.count, by: 5) {
                let page = try await ids(list, "limit=5&offset=\(offset)&orderBy=id&orderByDirection=ASC", test)
                try test.expectEqual(page.total, whole.total, "the same total on each page:")
                try test.expect(page.ids.count <= 5, "5 rows at most", found: page.ids.count)
                pieces += page.ids
            }
            try test.expectEqual(pieces, whole.ids, "all rows, each once, in order:")
            try test.expectEqual(Int64(whole.ids.count), min(whole.total, 100), "as many rows as the total says:")
        }
        try await test.check("a page of \(list.path) can start at any offset", list.operationID) {
            let first = try await ids(list, "limit=8&offset=0&orderBy=id&orderByDirection=ASC", test).ids
            let page = try await ids(list, "limit=5&offset=3&orderBy=id&orderByDirection=ASC", test).ids
            try test.expectEqual(page, Array(first.dropFirst(3)), "the fourth to the eighth row:")
        }
        try await test.check("beyond the end of \(list.path) there is nothing", list.operationID) {
            let page = try await ids(list, "limit=5&offset=100000", test)
            try test.expectEqual(page.ids, [], "rows")
            try test.expect(page.total >= rowCount, "the total all the same", found: page.total)
        }
    }

    private static func orders(_ list: List, _ test: TestContext) async throws(Stop) {
        try await test.check("\(list.path) has the newest first by default", list.operationID) {
            // The document promises no order among equal dates.
            let page = try await rows(list, "limit=100", test)
            guard !isAscending(page.reversed(), "date_created") else { return }
            let ids = page.compactMap(CreatedRows.id).sorted(by: >)
            throw Mismatch(
                expected: "descending dateCreated", found: ValueText.of(page.map { $0.field("dateCreated") }),
                formerExpected: "ids in descending order: \(ids)")
        }
        for column in list.columns {
            try await test.check("\(list.path) is ordered by \(column), both ways", list.operationID) {
                let up = try await rows(list, "limit=100&orderBy=\(column)&orderByDirection=asc", test)
                let down = try await rows(list, "limit=100&orderBy=\(column)&orderByDirection=DESC", test)
                // If the list is longer than a page, the two directions return different rows.
                if up.count < 100 {
                    try test.expectEqual(
                        up.compactMap { $0["id"]?.intValue }.sorted(), down.compactMap { $0["id"]?.intValue }.sorted(),
                        "the same rows both ways:")
                }
                let collations = Collation.allCases.filter { isAscending(up, column, by: $0) }
                try test.expect(!collations.isEmpty, "ascending \(column)", found: values(up, column))
                try test.expect(
                    collations.contains { isAscending(down.reversed(), column, by: $0) }, "descending \(column)",
                    found: values(down, column))
                let page = try await rows(list, "limit=5&offset=2&orderBy=\(column)&orderByDirection=DESC", test)
                // The user's own jobs may change their rows meanwhile.
                if !test.callers.ownsHome, column.contains("modified") { return }
                try test.expect(
                    values(page, column) == Array(values(down, column).dropFirst(2).prefix(5)),
                    "a page to be a part of the ordered list", found: values(page, column))
            }
        }
    }

    private static func typed(_ test: TestContext) async throws(Stop) {
        try await test.check("the pages of projects have each project once", "listProjects") {
            let first = try await test.client.listProjects(.init(limit: 1)).total
            let names = try await test.rowsOfAllPages {
                try await test.client.listProjects(.init(limit: 5, offset: $0, orderBy: .id, direction: .ascending))
            }.map(\.name)
            try test.expectEqual(Int64(names.count), first, "as many projects as the total says:")
            try test.expectEqual(Int64(Set(names).count), first, "each name once:")
        }
    }

    private static func jobsOfProject(_ test: TestContext) async throws(Stop) {
        try await test.check("jobs can be filtered by project", "listJobs") {
            let jobs = try await test.client.listJobs(.init(limit: 100, orderBy: .id, direction: .descending))
            let project = try test.require(jobs.items.first?.projectID, "a job")
            let some = try await test.client.listJobs(.init(limit: 100), projectID: project)
            try test.expect(some.items.allSatisfy { $0.projectID == project }, "jobs of project \(project) only")
            try test.expectEqual(
                some.total, Int64(jobs.items.count { $0.projectID == project }), "the total of the project:")
        }
        try await test.check("the jobs of a project can be ordered and paged", "listJobs") {
            let newest = try await test.client.listJobs(.init(limit: 100, orderBy: .id, direction: .descending)).items
            let project = try test.require(newest.first { $0.createdBy == test.author } ?? newest.first, "a job")
                .projectID
            let ids = newest.filter { $0.projectID == project }.map(\.id).sorted()
            for offset in [0, 1] {
                let page = try await test.client.listJobs(
                    .init(limit: 1, offset: Int64(offset), orderBy: .id, direction: .ascending), projectID: project)
                try test.expectEqual(page.items.map(\.id), Array(ids.dropFirst(offset).prefix(1)), "the page:")
                try test.expectEqual(page.total, Int64(ids.count), "the total of the project:")
            }
        }
        for (project, word) in [("abc", "abc"), ("999999999", "project")] {
            try await test.check("jobs of project \(project) are refused", "listJobs") {
                try test.expect(try await test.raw("GET", "/jobs?projectId=\(project)"), status: 400, word)
            }
        }
    }

    // MARK: - Rows

    private static func rows(_ list: List, _ query: String, _ test: TestContext) async throws -> [JSON] {
        try test.expect(try await test.raw("GET", "\(list.path)?\(query)"), status: 200)
            .data[list.plural]?.arrayValue ?? []
    }

    private static func ids(_ list: List, _ query: String, _ test: TestContext) async throws -> (
        ids: [Int64], total: Int64
    ) {
        let data = try test.expect(try await test.raw("GET", "\(list.path)?\(query)"), status: 200).data
        return (
            (data[list.plural]?.arrayValue ?? []).compactMap { $0["id"]?.intValue }, data["total"]?.intValue ?? -1
        )
    }

    private static func camelCase(_ column: String) -> String {
        let words = column.split(separator: "_")
        return words.dropFirst().reduce(String(words[0])) { $0 + $1.prefix(1).uppercased() + $1.dropFirst() }
    }

    private static func values(_ rows: [JSON], _ column: String) -> [JSON] {
        rows.map { Comparison().meaning(of: $0[camelCase(column)]) }
    }

    /// Rows in which the column is missing, null or empty are ignored.
    private static func isAscending(_ rows: some Sequence<JSON>, _ column: String, by collation: Collation = .bytes)
        -> Bool
    {
        let values = rows.compactMap { $0[camelCase(column)] }.filter { !$0.isNull && $0 != "" }
        let isDate = column.hasPrefix("date_") || column.hasSuffix("_date") || column.hasSuffix("_at")
        if isDate {
            // Dates cannot be compared as strings, because fractional seconds are written without trailing zeros.
            let instants = values.compactMap { $0.stringValue.flatMap(Instant.init(rfc3339:)) }
            if zip(instants, instants.dropFirst()).allSatisfy({ $0 <= $1 }) { return true }
            // The real server sorts a job's own dates as text. That differs only among the user's jobs.
            if !column.hasSuffix("_date") { return false }
        }
        return zip(values, values.dropFirst()).allSatisfy { left, right in
            switch (left, right) {
            case (.int(let left), .int(let right)): left <= right
            case (.string(let left), .string(let right)): collation.allows(left, before: right)
            default: true
            }
        }
    }
}
