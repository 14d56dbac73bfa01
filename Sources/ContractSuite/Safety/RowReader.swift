import ContractReport
import Scheduler0Client
import Synchronization
import WireJSON

/// Reads the rows of one account for the guard and the clean-up. Its responses are normally not reported.
struct RowReader {
    enum Reading {
        case row(JSON)
        /// The server says that there is no such row.
        case missing
        case failed
    }

    let recorder: Recorder
    /// The value of `X-Account-ID`.
    let account: String?
    let timeout: Duration

    /// A list is searched this far, from its newest row.
    private static let searchedRows = 10_000

    func read(_ row: RowID) async -> Reading {
        guard let response = await get(row.path), response.json?["success"] != nil else { return .failed }
        if response.status == 200, CreatedRows.id(of: response.data) == row.id { return .row(response.data) }
        // The real server returns 400 for an unknown credential, and an empty row for an unknown executor.
        return [400, 404].contains(response.status) || response.data["id"] == 0 ? .missing : .failed
    }

    /// Returns a collection's rows, newest first, up to the page that `isLast` accepts. It returns nil if they cannot
    /// be read.
    func list(_ collection: String, filter: String = "", until isLast: ([JSON]) -> Bool = { _ in false }) async
        -> [JSON]?
    {
        let size = recorder.pageSizes(of: collection).large
        var all: [JSON] = []
        while all.count < Self.searchedRows {
            let response = await get(
                "/\(collection)?limit=\(size)&offset=\(all.count)&orderBy=id&orderByDirection=DESC\(filter)")
            guard let response, response.status == 200, response.data.objectValue != nil else { return nil }
            let page = response.data[collection]?.arrayValue ?? []
            all += page
            if page.count < size || isLast(page) { break }
        }
        return all
    }

    /// Repeats a failed read as part of the current check, and returns whether a gateway or a missing route explains it.
    func isBlocked(_ row: RowID) async -> Bool {
        guard let user = recorder.target.authentication else { return false }
        _ = try? await recorder.exchange(request(row.path, as: user), timeout: timeout)
        let seen = recorder.state.withLock { $0.seen }
        return seen.skipReason != nil || seen.findings.contains { $0.fault != nil }
    }

    /// Whether the server accepts a key and its secret, whatever their scopes.
    func authenticates(_ key: Authentication) async -> Bool {
        [200, 403].contains(await get("/projects?limit=1&offset=0", as: key)?.status)
    }

    /// Reads with the user's credentials, or with a key of this run if those may not read.
    func get(_ path: String) async -> RawResponse? {
        guard let user = recorder.target.authentication else { return nil }
        let response = await get(path, as: user)
        guard [401, 403].contains(response?.status),
            let reader = recorder.state.withLock({ $0.credentials.reader(in: account) })
        else { return response }
        return await get(path, as: reader)
    }

    private func get(_ path: String, as caller: Authentication) async -> RawResponse? {
        try? await RawResponse(recorder.send(request(path, as: caller), timeout, isRecorded: false).response)
    }

    private func request(_ path: String, as caller: Authentication) -> TransportRequest {
        let headers = caller.headers + (account.map { [HeaderField("X-Account-ID", $0)] } ?? [])
        return TransportRequest(method: "GET", url: "\(recorder.target.baseURL)/api/v1\(path)", headers: headers)
    }
}
