import Scheduler0Client
import Synchronization
import WireJSON

/// Deletes the rows that a run has created. A row that cannot be deleted stays in ``CreatedRows``, to be reported.
struct RowRemoval: Sendable {
    let recorder: Recorder
    let timeout: Duration

    private typealias Row = CreatedRows.Row
    /// The server no longer responds, or rejects every request.
    private struct ServerLost: Error {}
    /// Lists are searched this far for rows whose ID is unknown.
    private static let searchedRows = 10_000

    /// Deletes the rows from number `first` on, the latest first, even in a cancelled task.
    func run(from first: Int = 0) async {
        await Task.detached {
            do {
                for row in rows where row.number >= first && row.id == nil { try await identify(row) }
                for row in rows.reversed() where row.number >= first { try await remove(row) }
            } catch {
                // The remaining rows are reported.
            }
        }.value
    }

    private var rows: [Row] { recorder.state.withLock { $0.created.rows } }

    private func forget(_ row: Row) {
        recorder.state.withLock { state in state.created.rows.removeAll { $0.number == row.number } }
    }

    /// Finds a row's unknown ID by searching its collection for ``Recorder/runMark``.
    private func identify(_ row: Row) async throws {
        guard let listed = try await list(row.collection, filter: "", as: row) else { return }
        let known = rows.filter { $0.collection == row.collection }.compactMap(\.id)
        let marked = listed.filter { $0[row.markedField]?.stringValue?.contains(recorder.runMark) == true }
        if let id = marked.compactMap(CreatedRows.id).filter({ !known.contains($0) }).max() {
            recorder.state.withLock { state in
                guard let index = state.created.rows.firstIndex(where: { $0.number == row.number }) else { return }
                state.created.rows[index].id = id
            }
        } else if !row.isCertain, listed.allSatisfy({ $0[row.markedField] != nil }) {
            forget(row)
        }
    }

    private func remove(_ row: Row) async throws {
        guard let id = row.id else { return }
        let path = "/\(row.collection)/\(id)"
        if let response = try await send("DELETE", path, as: row) {
            guard response.status >= 300, response.json?["success"] != nil else { return }
        }
        // Neither a lost response nor an error shows that the row is still there: the real server returns 400 for some
        // rows that are already gone.
        guard let read = try await send("GET", path, as: row) else { return }
        let isUnknown = [400, 404].contains(read.status) && read.json?["success"] != nil
        if isUnknown || read.data["deletedBy"]?.stringValue?.isEmpty == false { return forget(row) }
        guard row.collection == "projects" else { return }
        // A server may refuse to delete a project that has jobs.
        let jobs = try await list("jobs", filter: "&projectId=\(id)", as: row) ?? []
        let own = jobs.filter { $0["projectId"]?.intValue == id }.compactMap(CreatedRows.id)
        for job in own { _ = try await send("DELETE", "/jobs/\(job)", as: row) }
        if !own.isEmpty { _ = try await send("DELETE", path, as: row) }
    }

    /// All rows of a collection; nil when they cannot be read.
    private func list(_ collection: String, filter: String, as row: Row) async throws -> [JSON]? {
        var all: [JSON] = []
        while all.count < Self.searchedRows {
            let response = try await send("GET", "/\(collection)?limit=100&offset=\(all.count)\(filter)", as: row)
            guard let response, response.status == 200, response.data.objectValue != nil else { return nil }
            let page = response.data[collection]?.arrayValue ?? []
            all += page
            if page.count < 100 { return all }
        }
        return nil
    }

    /// Sends a request as the row's creator, then with the user's credentials if that is rejected.
    private func send(_ method: String, _ path: String, as row: Row) async throws -> RawResponse? {
        let kept = row.headers.filter { ["x-account-id", "content-type"].contains($0.name.lowercased()) }
        var last: RawResponse?
        for headers in [row.headers, (recorder.target.authentication?.headers ?? []) + kept] {
            var request = TransportRequest(
                method: method, url: "\(recorder.target.baseURL)/api/v1\(path)", headers: headers,
                body: method == "DELETE" ? Array(#"{"deletedBy":"contract suite"}"#.utf8) : [])
            last = await send(request)
            // A follower redirects writes to its leader.
            if [301, 302].contains(last?.status), let leader = last?.header("Location"), leader.hasSuffix(path) {
                request.url = leader
                last = await send(request)
            }
            if recorder.end != nil, [nil, 429, 502, 503, 504].contains(last?.status) { throw ServerLost() }
            if ![401, 403].contains(last?.status) { break }
        }
        return last
    }

    /// Deletions are validated like any other exchange; lookups are not.
    private func send(_ request: TransportRequest) async -> RawResponse? {
        if request.method == "GET" { return try? await RawResponse(recorder.unrecorded(request, timeout: timeout)) }
        return try? await RawResponse(recorder.exchange(request, timeout: timeout))
    }
}
