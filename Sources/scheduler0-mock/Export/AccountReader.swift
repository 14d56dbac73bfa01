import ContractReport
import ContractSuite
import MockServer
import Scheduler0Client
import WireJSON

/// Reads whole lists from one account of a Scheduler0 server.
struct AccountReader: Sendable {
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

    /// Every row of `projects`, `executors` or `jobs`, in the order of their IDs.
    func all(_ list: String) async throws -> [JSON] {
        var rows: [Int64: JSON] = [:]
        var offset: Int64 = 0, total: Int64 = 0
        repeat {
            let page = try await get("\(list)?limit=100&offset=\(offset)&orderBy=id&orderByDirection=ASC")
            let deleted = total - page.number("total"), known = rows.count
            total = page.number("total")
            for row in page.rows(list) { rows[row.number("id")] = row }
            // Rows deleted meanwhile move unread ones to earlier offsets.
            offset = deleted > 0 ? max(0, offset - deleted) : offset + Int64(page.rows(list).count)
            guard rows.count > known || deleted > 0 || rows.count >= total else {
                throw CommandFailure.cannotStart("the server counts \(total) \(list) but lists only \(rows.count)")
            }
            Standard.error.write("\(list): \(min(offset, total)) of \(total)\n")
            if page.rows(list).isEmpty, deleted <= 0 { break }
        } while offset < total
        return rows.sorted { $0.key < $1.key }.map(\.value)
    }

    /// The `data` of the response. Waits and retries after a rate limit or a gateway error.
    private func get(_ path: String, attempt: Int = 1) async throws -> JSON {
        let request = TransportRequest(method: "GET", url: "\(target.baseURL)/api/v1/\(path)", headers: headers)
        let call = "GET \(SecretMask.shown(url: request.url))"
        let response: TransportResponse
        do {
            response = try await (target.transport ?? HTTPTransport.shared).exchange(request, timeout: .seconds(60))
        } catch {
            throw CommandFailure.cannotStart("\(call) got no response: \(error)")
        }
        let exchange = RecordedExchange(
            method: "GET", url: request.url, status: response.status,
            responseHeaders: response.headers.map { .init($0.name, $0.value) })
        let pause = RateLimit.retryAfter(of: exchange, now: WallClock().now) ?? .milliseconds(250 << attempt)
        if [429, 502, 503, 504].contains(response.status), attempt < Self.attempts, pause <= Self.longestPause {
            Standard.error.write("the server returned \(response.status); retrying in \(pause)\n")
            try await Task.sleep(for: pause)
            return try await get(path, attempt: attempt + 1)
        }
        guard response.status == 200, let body = try? JSON.parse(response.body), body["success"] == true,
            let data = body["data"], data.objectValue != nil
        else {
            let text = SecretMask.shown(text: String(decoding: response.body, as: UTF8.self))
            throw CommandFailure.cannotStart(
                "\(call) returned \(response.status) instead of a list: \(PlainText.short(PlainText.oneLine(text), 200))"
            )
        }
        return data
    }
}
