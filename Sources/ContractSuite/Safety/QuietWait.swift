import CivilTime
import ContractReport
import Scheduler0Client
import WireJSON

/// Waits until a single node that has been restarted is quiet, so that ``QueueLead`` can measure and cure it.
///
/// It sends only GETs, and none is part of the report. Observed: observed 12 (G1 to G3).
struct QuietWait {
    static let remedy = "Run it while nobody uses the node. \(waiver)"
    private static let waiver =
        "If the node is cured or does not have this fault, set "
        + "\"running-jobs-are-requeued\": false in the quirks of a profile file (see docs/reference/conformance.md)"

    /// A node that responds to nothing for this long has ended.
    private static let silenceLimit = Duration.seconds(20)

    /// These statuses say that the server has no such dump, if they come twice.
    private static let unsupported = [400, 406, 410, 415, 422, 501]

    /// A dump that may be readable at the next try.
    private struct Unavailable: Error {
        let path: String
        let status: Int?
        /// Set if that try would have to wait for longer than `--max-wait`.
        var reasonToStop: String?
    }

    private let admin: Scheduler0
    private let recorder: Recorder
    private let options: SuiteOptions
    private var activity = NodeActivity()
    private var newestRow: Instant?
    /// The server's time.
    private var now: Instant
    private var lastResponse = ContinuousClock.now
    private var isRestarted = false
    private var isOverdue = false
    private var readablePaths: Set<String> = []
    private var unreadablePaths: Set<String> = []

    /// Call this before the run's first write.
    static func run(as admin: Scheduler0, _ session: Session) async throws(CouldNotRun) {
        guard session.curesRestartedNode else { return }
        var wait = QuietWait(admin, session)
        try await wait.untilQuiet()
    }

    private init(_ admin: Scheduler0, _ session: Session) {
        (self.admin, recorder, options) = (admin, session.recorder, session.options)
        now = recorder.wall()
    }

    private mutating func untilQuiet() async throws(CouldNotRun) {
        let limit = max(options.timeout * 3, .seconds(90))
        let text = TestContext.text(limit)
        var obstacle = try await read()
        if obstacle != nil, readablePaths.isEmpty { try await ruleOutGateway() }
        let began = (onServer: now, here: ContinuousClock.now)
        var announced: Set<String> = []
        while let (goal, finding) = obstacle {
            if Task.isCancelled { throw CouldNotRun("interrupted") }
            if await hasEnded() { throw CouldNotRun("\(Pace.silence). Nothing was written") }
            let node = isRestarted ? "the node has been restarted" : "the node may have been restarted"
            if isOverdue {
                let reason = "\(node), and was not quiet within \(text): \(finding), so this run could end the node"
                guard options.mayHarm, finding != Pace.silence else {
                    throw CouldNotRun("\(reason). Nothing was written. \(Self.remedy)")
                }
                return recorder.warn(reason, options)
            }
            if announced.insert(goal).inserted { options.inform("\(node); waiting \(goal) (at most \(text) in all)") }
            try? await Task.sleep(for: .seconds(1))
            isOverdue = max(.milliseconds((now - began.onServer).milliseconds), .now - began.here) >= limit
            obstacle = try await read()
        }
    }

    /// Waiting is of no use if a gateway keeps failing this route while the server is up.
    private func ruleOutGateway() async throws(CouldNotRun) {
        let response = await recorder.tryRoute(request("cluster/list-nodes"), timeout: options.timeout)
        if let response, response.isFromAPI || !(502...504).contains(response.status) { return }
        guard await recorder.isUp(timeout: options.timeout) else { return }
        throw CouldNotRun(
            "/cluster/list-nodes gets \(response.map { "a \($0.status) from a gateway" } ?? "no response"), so this run "
                + "cannot tell whether it could end a restarted node. Nothing was written. "
                + "If a gateway hides /cluster, let it return 403 or 404. \(Self.waiver)")
    }

    private mutating func hasEnded() async -> Bool {
        guard .now - lastResponse >= Self.silenceLimit else { return false }
        return await get("healthcheck") == nil
    }

    /// Returns what to wait for, and what to report if that does not come. It returns nil if the run may begin.
    private mutating func read() async throws(CouldNotRun) -> (goal: String, finding: String)? {
        do {
            return try await obstacle().map { ($0.goal, $0.finding) }
        } catch {
            if let reason = error.reasonToStop { throw CouldNotRun("\(reason). Nothing was written") }
            let finding = error.status.map { "/cluster/\(error.path) returns \($0)" } ?? Pace.silence
            return ("until /cluster/\(error.path) can be read", finding)
        }
    }

    private mutating func obstacle() async throws(Unavailable) -> NodeActivity.Obstacle? {
        if !isRestarted, try await list("list-nodes")?.count == 1, let rows = try await list("dump/job-queues") {
            isRestarted = rows.contains { $0["version"]?.intValue ?? 0 > 1 }
        }
        guard isRestarted else { return nil }
        if let rows = try await dump("job-queues", id: "id", date: "dateCreated") { newestRow = rows.map(\.1).max() }
        if let queue = try await dump("schedule-queue", id: "jobId", date: "executionTime") {
            activity.note(queue, at: now)
        }
        return activity.obstacle(newestRow: newestRow, at: now)
    }

    /// A dump that is missing or has another form stops nothing.
    private mutating func dump(_ name: String, id: String, date: String) async throws(Unavailable) -> [(
        Int64, Instant
    )]? {
        let rows = try await list("dump/\(name)")
        let read = (rows ?? []).compactMap { row in
            row[id]?.intValue.flatMap { id in row[date]?.instant.map { (id, $0) } }
        }
        if read.count == rows?.count { return read }
        warnOnce(unreadable: "dump/\(name)")
        return read.isEmpty ? nil : read
    }

    private mutating func warnOnce(unreadable path: String) {
        guard unreadablePaths.insert(path).inserted else { return }
        recorder.warn("/cluster/\(path) could not be read, so a restarted node may not be quiet", options)
    }

    /// Returns nil if the server clearly refuses the list, or has it in another form.
    private mutating func list(_ path: String) async throws(Unavailable) -> [JSON]? {
        var response = try await pacedResponse(path)
        if Self.unsupported.contains(response.status), !unreadablePaths.contains(path) {
            try? await Task.sleep(for: .seconds(1))
            response = try await pacedResponse(path)
        }
        now = response.header("Date").flatMap(RetryAfter.instant(httpDate:)) ?? recorder.wall()
        if [401, 403, 404, 405].contains(response.status) { return nil }
        if response.status < 400 {
            readablePaths.insert(path)
            return response.json?["data"].flatMap { $0.isNull ? [] : $0.arrayValue }
        }
        // A dump that has never worked is unsupported, or at the limit broken, unless its status says to try again.
        let isRefusal = Self.unsupported.contains(response.status)
        guard isOverdue || isRefusal, !readablePaths.contains(path), ![429, 502, 503, 504].contains(response.status)
        else {
            throw Unavailable(path: path, status: response.status)
        }
        warnOnce(unreadable: path)
        return nil
    }

    /// Repeats a refused request. If only the whole reading were repeated, a rate limit would always refuse a part.
    private mutating func pacedResponse(_ path: String) async throws(Unavailable) -> RawResponse {
        // The run's own pace would end the run after a few seconds of 503s, or stay slow afterwards.
        var pace = Pace(rate: nil, maximumWait: options.maximumWait)
        while !Task.isCancelled, let response = await get("cluster/\(path)") {
            guard [429, 503].contains(response.status) else { return response }
            let retryAfter = RetryAfter.delay(in: response.header, now: recorder.wall())
            switch pace.step(after: .rateLimit(status: response.status), retryAfter: retryAfter, isRead: true, at: .now)
            {
            case .again(let pause): try? await Task.sleep(for: pause)
            case .stop(let reason) where retryAfter != nil:
                throw Unavailable(path: path, status: response.status, reasonToStop: reason)
            case .stop, .take, .rest: return response
            }
        }
        throw Unavailable(path: path, status: nil)
    }

    private func request(_ path: String) -> TransportRequest {
        TransportRequest(
            method: "GET", url: "\(admin.baseURL)/api/v1/\(path)", headers: RawCaller.client(admin).headers)
    }

    private mutating func get(_ path: String) async -> RawResponse? {
        guard let response = try? await recorder.once(request(path), timeout: options.timeout) else { return nil }
        lastResponse = .now
        return RawResponse(response)
    }
}

extension NodeActivity.Obstacle {
    fileprivate var goal: String {
        switch self {
        case .newJobs: "until no job has been queued for 60 s"
        case .job: "until no job that may run only once is due between 30 s ago and 60 s ahead"
        case .shortWatch: "until it has been watched for 30 s, so that earlier calls have ended"
        }
    }

    fileprivate var finding: String {
        switch self {
        case .newJobs: "another client is creating jobs"
        case .job(let id, let time): "job \(id) is due at \(time) and may run only once"
        case .shortWatch: "it could not be watched for 30 s of its own clock"
        }
    }
}

extension Recorder {
    /// Tells the user at once, and again at the top of the report's notes.
    func warn(_ text: String, _ options: SuiteOptions) {
        options.inform("warning: \(text)")
        change { $0.notes.insert(text, at: 0) }
    }
}
