import ContractReport
import HTTPSyntax
import Scheduler0Client
import Synchronization
import WireJSON

/// A request that ``RowGuard`` has permitted. The recorder transmits nothing else.
struct PermittedRequest {
    let request: TransportRequest

    fileprivate init(_ request: TransportRequest) { self.request = request }
}

/// Keeps the suite from changing a row that it has not created, and from reaching further than the run's options allow.
///
/// An ID in a response is only a claim. A write may name a row once the suite has read it and found its mark there.
struct RowGuard {
    /// What the guard has read so far.
    struct Memory {
        /// The suite's rows, as they were first read.
        fileprivate var own: [RowID: JSON] = [:]
        /// The account in which each row was found to be the suite's.
        fileprivate var accounts: [RowID: String] = [:]
        /// For each account, the rows with ``RowID/unknown`` that were not found.
        fileprivate var unused: [String?: Set<RowID>] = [:]

        /// The task whose output has named each job.
        fileprivate var tasks: [RowID: Substring] = [:]
        /// The outputs of this run's backup tasks, which name the files.
        fileprivate var backups: [String] = []
        /// Whether a new row has stayed missing, after which the guard waits for no other.
        fileprivate var hasWaitedInVain = false
        /// The IDs of the custom writes of which the guard has refused a request.
        fileprivate(set) var withheldWrites: Set<String> = []

        func fields(of row: RowID) -> JSON? { own[row] }

        /// The account of one of the suite's rows.
        func account(of row: RowID) -> Int64? { own[row] == nil ? nil : accounts[row].flatMap { Int64($0) } }

        func isBackup(_ file: String) -> Bool { backups.contains { $0.contains(": \(file)") } }

        func wasOwn(_ row: RowID) -> Bool { accounts[row] != nil }

        /// After a restore, the server can give the IDs of the lost rows to other people's.
        mutating func noteRestore() { (own, tasks) = ([:], [:]) }
    }

    enum Verdict {
        case own, foreign, missing, unreadable
    }

    let recorder: Recorder
    let timeout: Duration

    /// Throws, and ends the current check, if the request reaches too far or changes a row which is not the suite's.
    func permit(_ request: TransportRequest) async throws(TransportError) -> PermittedRequest {
        if !request.isRead { try await requireOwnRows(in: request) }
        let reach = await RequestReach(request, recorder, timeout: timeout).find()
        if let reason = recorder.permissions.objection(to: reach) {
            if reach.isUnknown, let operation = recorder.operation(request.method, url: request.url) {
                recorder.state.withLock { _ = $0.guarded.withheldWrites.insert(operation.id) }
            }
            recorder.skipCheck(because: reason)
            throw .unreachable(reason)
        }
        return PermittedRequest(request)
    }

    private func requireOwnRows(in request: TransportRequest) async throws(TransportError) {
        let account = request.headers["X-Account-ID"]
        var rows = RowID.named(by: request)
        // The suite may add rows to the account that the user gave, and it starts cluster tasks in account 1.
        if let id = account.flatMap({ Int64($0) }), id > 1, id != recorder.target.account {
            rows.append(RowID(collection: "accounts", id: id))
        }
        for row in rows {
            if row.id == RowID.unknown {
                try await requireUnused(row, in: account)
            } else if case let verdict = await verdict(on: row, in: account), verdict != .own {
                if verdict == .unreadable, await reader(of: row, in: account).isBlocked(row) {
                    throw .unreachable("\(row) cannot be read")
                }
                throw Task.isCancelled ? .cancelled : refusal(of: row, verdict)
            }
        }
    }

    /// Reads the rows that a response presents as new, so that a wrong ID is reported with the response that gave it.
    func confirmRows(createdBy request: TransportRequest, _ response: TransportResponse) async throws(TransportError) {
        guard request.method == "POST" || request.url.contains("/async-tasks/") else { return }
        let response = RawResponse(response)
        if response.data["service"] == "backup-database", let output = response.data["output"]?.stringValue {
            recorder.state.withLock { $0.guarded.backups.append(output) }
        }
        let rows = RowID.created(by: request, response)
        let task = request.method == "GET" ? RowID.segments(of: request).last : nil
        let source = task == nil ? "the server" : "a task's IDs do not lead to its jobs: its output"
        for row in rows {
            let earlier = recorder.state.withLock { $0.guarded.tasks[row] }
            let isTaken = earlier ?? task != task || rows.count { $0 == row } > 1
            let verdict = await verdict(on: row, in: request.headers["X-Account-ID"], isNew: true)
            // Rows that cannot be read now are read before their first change.
            if verdict == .unreadable { return }
            if verdict != .own || isTaken { throw refusal(of: row, verdict, by: source) }
            recorder.state.withLock { $0.guarded.tasks[row] = task }
        }
    }

    func verdict(on row: RowID, in account: String?, isNew: Bool = false) async -> Verdict {
        let (isKnown, home) = recorder.state.withLock { ($0.guarded.own[row] != nil, $0.guarded.accounts[row]) }
        if isKnown { return .own }
        let reader = reader(of: row, in: home ?? account)
        var reading = await reader.read(row)
        if isNew, case .missing = reading { reading = await awaitNewRow(row, reader) }
        if case .row(let fields) = reading { return await verdict(on: row, fields, reader) }
        // A server whose GET of one row is broken may still list it.
        if row.collection != "accounts", recorder.end == nil {
            let rows = await reader.list(row.collection) { $0.contains { CreatedRows.id(of: $0) == row.id } }
            if let fields = rows?.first(where: { CreatedRows.id(of: $0) == row.id }) {
                return await verdict(on: row, fields, reader)
            }
        }
        if case .missing = reading { return .missing }
        return .unreadable
    }

    /// Reads a missing row again for about three seconds, because a follower gets a write later than its leader.
    private func awaitNewRow(_ row: RowID, _ reader: RowReader) async -> RowReader.Reading {
        if recorder.state.withLock({ $0.guarded.hasWaitedInVain }) { return .missing }
        let began = ContinuousClock.now
        for pause in [25, 50, 100, 200, 400, 800, 1_600] {
            try? await Task.sleep(for: .milliseconds(pause))
            guard case .row(let fields) = await reader.read(row) else { continue }
            let delay = Int((ContinuousClock.now - began) / .milliseconds(1))
            var finding = Finding(
                .response, cause: "a new row is readable only after a delay",
                message: "the new \(row) could be read only after a delay of about \(delay) ms",
                advice: "a follower may be serving the reads: give the leader's address as --base-url",
                severity: .violation)
            finding.exchange = recorder.last?.exchange
            recorder.change { [finding] in $0.add(finding) }
            return .row(fields)
        }
        recorder.state.withLock { $0.guarded.hasWaitedInVain = true }
        return .missing
    }

    /// Whether a row has the author or the name that any run gives its rows. The real server stores no author of a project.
    static func isOfAnyRun(author: String?, name: String?) -> Bool {
        if let author, !author.isEmpty { return author.hasPrefix(Recorder.anyAuthor) }
        return name?.wholeMatch(of: /(Über )?[a-z-]+-[0-9a-f]{11}-[0-9a-f]{1,8}(-x*)?/) != nil
    }

    static func isOfAnyRun(_ fields: JSON) -> Bool {
        // One project has a number for its name.
        ["name", "description"].contains {
            isOfAnyRun(author: fields["createdBy"]?.stringValue, name: fields[$0]?.stringValue)
        }
    }

    /// Whether this value of `X-Account-ID` names an account that the suite has created, in this run or an earlier one.
    func isSuitesAccount(_ account: String?) -> Bool {
        guard !recorder.permissions.staysInAccount, let id = account.flatMap({ Int64($0) }) else { return false }
        return recorder.state.withLock { $0.guarded.own[RowID(collection: "accounts", id: id)] != nil }
    }

    /// Whether a row has this run's mark in a field that the suite sets when it creates the row.
    func isMarked(_ fields: JSON) -> Bool {
        ["name", "description", "createdBy"].contains { fields[$0]?.stringValue?.contains(recorder.runMark) == true }
    }

    private func verdict(on row: RowID, _ fields: JSON, _ reader: RowReader) async -> Verdict {
        guard await isOwn(row, fields, reader) else { return .foreign }
        recorder.state.withLock { state in
            state.guarded.own[row] = fields
            state.guarded.accounts[row] = reader.account
        }
        return .own
    }

    private func isOwn(_ row: RowID, _ fields: JSON, _ reader: RowReader) async -> Bool {
        func isInOwn(_ collection: String, _ field: String) async -> Bool {
            guard let id = fields[field]?.intValue else { return false }
            return await verdict(on: RowID(collection: collection, id: id), in: reader.account) == .own
        }
        // Accounts cannot be deleted, so all runs share them.
        if row.collection == "accounts" {
            return SuiteAccounts.Purpose.allCases.contains { fields["name"] == .string($0.name) }
        }
        if isMarked(fields) { return true }
        let author = fields["createdBy"]?.stringValue ?? ""
        // A run that was killed leaves rows, which a later one may remove from the suite's own accounts.
        if Self.isOfAnyRun(fields), !recorder.permissions.staysInAccount {
            return await isInOwn("accounts", "accountId")
        }
        // Jobs and credentials have no name, so without `createdBy` they cannot carry the mark.
        guard author.isEmpty else { return false }
        if row.collection == "jobs" { return await isInOwn("projects", "projectId") }
        guard let key = fields["apiKey"]?.stringValue, key != recorder.target.key?.key,
            let issued = recorder.state.withLock({ $0.credentials.authentication(of: key) })
        else { return false }
        return await reader.authenticates(issued)
    }

    private func requireUnused(_ row: RowID, in account: String?) async throws(TransportError) {
        if recorder.state.withLock({ $0.guarded.unused[account]?.contains(row) == true }) { return }
        let reader = reader(of: row, in: account ?? recorder.target.account.map { String($0) })
        if case .row = await reader.read(row) {
            let reason = "needs an unused ID, but the server has \(row)"
            recorder.skipCheck(because: reason)
            throw .unreachable(reason)
        }
        recorder.state.withLock { _ = $0.guarded.unused[account, default: []].insert(row) }
    }

    private func reader(of row: RowID, in account: String?) -> RowReader {
        guard row.collection == "accounts" else {
            return RowReader(recorder: recorder, account: account, timeout: timeout)
        }
        // The operator reads an account without the header, and a key with that of its own account.
        let own = recorder.target.operatorLogin == nil ? recorder.target.account : nil
        return RowReader(recorder: recorder, account: own.map { String($0) }, timeout: timeout)
    }

    private func refusal(of row: RowID, _ verdict: Verdict, by source: String = "the server") -> TransportError {
        let found =
            switch verdict {
            case .own: "is another job of this run"
            case .foreign: "does not have this run's mark"
            case .missing: "does not exist"
            case .unreadable: "cannot be read"
            }
        return recorder.obstruct(
            cause: "a new row is not the suite's",
            "\(source) named \(row) as a row that the suite had created, but it \(found); the suite left it alone",
            advice: "check the ID in the response; this run's rows have \(recorder.runMark) in name or createdBy",
            expectation: .init(expected: "the ID of the new row", found: "\(row)", about: .ownRows))
    }
}
