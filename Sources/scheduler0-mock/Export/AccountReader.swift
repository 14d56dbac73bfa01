import ContractReport
import ContractSuite
import MockServer
import Scheduler0Client
import WireJSON

/// Reads the projects, executors and jobs of one account of a Scheduler0 server.
struct AccountReader: Sendable {
    /// A response without the requested data.
    struct ErrorResponse: Error {
        /// The status that stands for a response above the client's limit.
        static let tooLong = 0

        let status: Int
        let message: String
    }

    let account: Int64
    private let target: SuiteTarget
    private let headers: [HeaderField]

    private static let attempts = 6
    private static let longestPause = Duration.seconds(120)

    init(_ target: SuiteTarget) throws(CommandFailure) {
        let login =
            target.key.map { Authentication.key($0.key, secret: $0.secret) }
            ?? target.operatorLogin.map { Authentication.operator(username: $0.username, password: $0.password) }
        guard let login else { throw .cannotStart("give --api-key and --api-secret, or --username and --password") }
        guard let account = target.account else { throw .cannotStart("--account-id is missing: the account to copy") }
        self.account = account
        self.target = target
        headers =
            login.headers + [
                HeaderField("X-Account-ID", "\(account)"),
                HeaderField("User-Agent", "scheduler0-mock/\(mockServerVersion)"),
            ]
    }

    func read() async throws -> (projects: [JSON], executors: [JSON], jobs: [JSON]) {
        do {
            // Jobs are read first. Whatever they refer to was created before them, so the later lists include it.
            let jobs = try await allJobs()
            let projects = try await all("projects")
            let executors = try await allExecutors(of: jobs)
            return try await (
                projects + deleted("project", of: jobs, besides: projects),
                executors + deleted("executor", of: jobs, besides: executors), jobs
            )
        } catch let response as ErrorResponse {
            throw CommandFailure.cannotStart(response.message)
        }
    }

    private func allJobs() async throws -> [JSON] {
        do { return try await all("jobs") } catch let response as ErrorResponse where response.status == 400 {
            // The 2024 server lists jobs only by project (measured).
            var jobs: [Int64: JSON] = [:]
            for project in try await all("projects") {
                for job in try await all("jobs", project: project.number("id")) { jobs[job.number("id")] = job }
            }
            return jobs.sorted { $0.key < $1.key }.map(\.value)
        }
    }

    private func allExecutors(of jobs: [JSON]) async throws -> [JSON] {
        do { return try await all("executors") } catch let response as ErrorResponse where response.status == 404 {
            guard jobs.allSatisfy({ $0.number("executorId") == 0 }) else { throw response }
            Standard.error.write("note: the server has no /executors, so the copied jobs call no webhook\n")
            return []
        }
    }

    /// The projects or executors that jobs refer to and the list lacks. The real server still returns them by ID.
    private func deleted(_ kind: String, of jobs: [JSON], besides listed: [JSON]) async throws -> [JSON] {
        let ids = Set(jobs.map { $0.number("\(kind)Id") }).subtracting(listed.map { $0.number("id") } + [0])
        var rows: [JSON] = []
        for id in ids.sorted() {
            do {
                let row = try await get("\(kind)s/\(id)")
                guard row.number("id") == id else { continue }
                Standard.error.write("note: \(kind) \(id) is deleted at the source; it is copied for its jobs\n")
                rows.append(row)
            } catch let response as ErrorResponse where [400, 404].contains(response.status) {
                // The row no longer exists, so the seed gets a placeholder for it.
                continue
            }
        }
        return rows
    }

    private func all(_ list: String, project: Int64? = nil) async throws -> [JSON] {
        let query = "orderBy=id&orderByDirection=ASC" + (project.map { "&projectId=\($0)" } ?? "")
        let label = list + (project.map { " of project \($0)" } ?? "")
        var reader = ListReader(list)
        while let offset = reader.offset {
            do {
                try reader.add(try await get("\(list)?limit=\(reader.pageSize)&offset=\(offset)&\(query)"))
            } catch let response as ErrorResponse where response.status == ErrorResponse.tooLong {
                guard reader.shrinkPages() else { throw response }
                continue
            }
            Standard.error.write("\(label): \(min(reader.count, reader.total)) of \(reader.total)\n")
        }
        return reader.rows
    }

    /// The `data` of the response. Waits and retries after a rate limit or a gateway error.
    private func get(_ path: String, attempt: Int = 1) async throws -> JSON {
        let request = TransportRequest(method: "GET", url: "\(target.baseURL)/api/v1/\(path)", headers: headers)
        let call = "GET \(SecretMask.masked(url: request.url))"
        let response: TransportResponse
        do {
            response = try await (target.transport ?? HTTPTransport.shared).exchange(request, timeout: .seconds(60))
        } catch {
            let message = "\(call) got no response: \(error)"
            if error == HTTPTransport.tooLong { throw ErrorResponse(status: ErrorResponse.tooLong, message: message) }
            throw CommandFailure.cannotStart(message)
        }
        let exchange = RecordedExchange(
            method: "GET", url: request.url, status: response.status,
            responseHeaders: response.headers.map { .init($0.name, $0.value) })
        let asked = RateLimit.retryAfter(of: exchange, now: WallClock().now)
        let pause = asked.flatMap { $0 > .zero ? $0 : nil } ?? .milliseconds(250 << attempt)
        if [429, 502, 503, 504].contains(response.status), attempt < Self.attempts, pause <= Self.longestPause {
            Standard.error.write("the server returned \(response.status); retrying in \(pause)\n")
            try await Task.sleep(for: pause)
            return try await get(path, attempt: attempt + 1)
        }
        guard response.status == 200, let body = try? JSON.parse(response.body), body["success"] == true,
            let data = body["data"], data.objectValue != nil
        else {
            let text = SecretMask.masked(text: String(decoding: response.body, as: UTF8.self))
            throw ErrorResponse(
                status: response.status,
                message: "\(call) returned \(response.status): \(PlainText.short(PlainText.oneLine(text), 200))")
        }
        return data
    }
}
