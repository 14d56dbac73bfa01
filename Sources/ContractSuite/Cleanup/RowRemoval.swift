import HTTPSyntax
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

    /// Deletes the rows from number `first` on, the latest first, even in a cancelled task.
    ///
    /// - Parameter searchesLists: Whether to look for marked rows that no response has named, too.
    func run(from first: Int = 0, searchesLists: Bool = false) async {
        await Task.detached {
            do {
                for row in rows where row.number >= first { await dropWrongID(of: row) }
                for row in rows where row.number >= first && row.id == nil { await identify(row) }
                if searchesLists, recorder.end == nil { await findUnnamedRows() }
                for row in rows.reversed() where row.number >= first { try await remove(row) }
            } catch {
                // The remaining rows are reported.
            }
        }.value
    }

    private var rows: [Row] { recorder.state.withLock { $0.created.rows } }
    private var rowGuard: RowGuard { RowGuard(recorder: recorder, timeout: timeout) }

    private func reader(in account: String?) -> RowReader {
        RowReader(recorder: recorder, account: account, timeout: timeout)
    }

    private func forget(_ row: Row) {
        recorder.state.withLock { state in state.created.rows.removeAll { $0.number == row.number } }
    }

    private func setID(of row: Row, to id: Int64?) {
        recorder.state.withLock { state in
            guard let index = state.created.rows.firstIndex(where: { $0.number == row.number }) else { return }
            state.created.rows[index].id = id
        }
    }

    private func dropWrongID(of row: Row) async {
        guard let id = row.rowID, [.foreign, .missing].contains(await rowGuard.verdict(on: id, in: row.account)) else {
            return
        }
        // A row that had the mark earlier was lost in a restore.
        if recorder.state.withLock({ $0.guarded.wasOwn(id) }) { forget(row) } else { setID(of: row, to: nil) }
    }

    /// Finds a row's unknown ID by searching its collection for ``Recorder/runMark``.
    private func identify(_ row: Row) async {
        guard let listed = await reader(in: row.account).list(row.collection) else { return }
        if let id = unknownIDs(in: listed, of: row.collection).max() {
            setID(of: row, to: id)
        } else if !row.isCertain, listed.allSatisfy({ $0[row.markedField] != nil }) {
            forget(row)
        }
    }

    /// Finds the rows that the server has created twice, the jobs that have outlived their project, and the rows of
    /// runs that were killed. The last are deleted in the suite's own accounts, and named in the user's.
    private func findUnnamedRows() async {
        for (collection, headers) in recorder.state.withLock({ $0.created.usedLists }) {
            let account = headers["X-Account-ID"]
            let listed = await reader(in: account).list(collection) { !$0.contains(where: RowGuard.isOfAnyRun) } ?? []
            var ids = unknownIDs(in: listed, of: collection)
            let others = OtherRuns(recorder, timeout: timeout)
            let earlier = listed.filter { RowGuard.isOfAnyRun($0) && !rowGuard.isMarked($0) && !others.isInUse($0) }
                .compactMap(CreatedRows.id)
            if rowGuard.isSuitesAccount(account) {
                ids += earlier
            } else if !earlier.isEmpty {
                let list = earlier.sorted().map { String($0) }.joined(separator: ", ")
                let place = account.map { " in account \($0)" } ?? ""
                recorder.state.withLock { $0.notUndone.append("\(collection) \(list)\(place), from an earlier run") }
            }
            for id in ids {
                recorder.state.withLock { $0.created.add(collection, id: id, isCertain: true, headers: headers) }
            }
        }
    }

    /// The IDs of the marked rows that are not yet due to be deleted.
    private func unknownIDs(in listed: [JSON], of collection: String) -> [Int64] {
        let known = rows.filter { $0.collection == collection }.compactMap(\.id)
        return listed.filter(rowGuard.isMarked).compactMap(CreatedRows.id).filter { !known.contains($0) }
    }

    private func remove(_ row: Row) async throws {
        guard let id = row.rowID, await rowGuard.verdict(on: id, in: row.account) == .own else { return }
        if let response = try await delete(id.path, as: row) {
            guard response.status >= 300, response.json?["success"] != nil else { return }
        }
        // Neither a lost response nor an error shows that the row is still there: the real server returns 400 for some
        // rows that are already gone.
        switch await reader(in: row.account).read(id) {
        case .missing: return forget(row)
        case .row(let fields) where fields["deletedBy"]?.stringValue?.isEmpty == false: return forget(row)
        case .row, .failed: break
        }
        guard row.collection == "projects" else { return }
        // A server may refuse to delete a project that has jobs.
        let jobs = await reader(in: row.account).list("jobs", filter: "&projectId=\(id.id)") ?? []
        let own = jobs.filter { $0["projectId"]?.intValue == id.id }.compactMap(CreatedRows.id)
        for job in own { _ = try await delete("/jobs/\(job)", as: row) }
        if !own.isEmpty { _ = try await delete(id.path, as: row) }
    }

    /// Sends a DELETE as the row's creator, then with the user's credentials if that is rejected.
    private func delete(_ path: String, as row: Row) async throws -> RawResponse? {
        let kept = row.headers.filter { $0.name.lowercased() == "x-account-id" }
        let creator = row.headers.filter { $0.name.lowercased() != "content-type" }
        var last: RawResponse?
        for headers in [creator, (recorder.target.authentication?.headers ?? []) + kept] {
            var request = TransportRequest(
                method: "DELETE", url: "\(recorder.target.baseURL)/api/v1\(path)",
                headers: headers + [HeaderField("Content-Type", "application/json")],
                body: Array(#"{"deletedBy":"contract suite"}"#.utf8))
            last = await send(request)
            // A follower redirects writes to its leader.
            if [301, 302].contains(last?.status), let leader = last?.header("Location"), leader.hasSuffix(path),
                request.mayBeRedirected(from: request.url, to: leader)
            {
                request.url = leader
                last = await send(request)
            }
            if recorder.end != nil, [nil, 429, 502, 503, 504].contains(last?.status) { throw ServerLost() }
            if ![401, 403].contains(last?.status) { break }
        }
        return last
    }

    private func send(_ request: TransportRequest) async -> RawResponse? {
        try? await RawResponse(recorder.exchange(request, timeout: timeout))
    }
}
