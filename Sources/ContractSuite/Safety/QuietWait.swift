import CivilTime
import ContractReport
import Scheduler0Client
import WireJSON

/// Waits until a single node that has been restarted is quiet, so that ``QueueLead`` can measure and cure it.
///
/// It sends only GETs, and none is part of the report. Observed: observed 12 (G1 to G3).
struct QuietWait {
    static let remedy =
        "Run it while nobody uses the node, or with --may-harm. If the node is cured or does not have this fault, set "
        + "\"running-jobs-are-requeued\": false in the quirks of a profile file (see real-clusters.md)"

    private let admin: Scheduler0
    private let recorder: Recorder
    private let options: SuiteOptions
    private var activity = NodeActivity()
    private var newestRow: Instant?
    /// The server's time.
    private var now: Instant
    private var unreadablePaths: Set<String> = []

    /// Call this before the run's first write.
    static func run(as admin: Scheduler0, _ session: Session) async throws(CouldNotRun) {
        guard session.options.guardsRestartedNode, !session.recorder.permissions.isMock else { return }
        var wait = QuietWait(admin, session)
        if await wait.isRestartedNode() { try await wait.untilQuiet() }
    }

    private init(_ admin: Scheduler0, _ session: Session) {
        (self.admin, recorder, options) = (admin, session.recorder, session.options)
        now = recorder.wall()
    }

    private mutating func isRestartedNode() async -> Bool {
        guard (try? await list("list-nodes"))?.count == 1, let rows = try? await list("dump/job-queues") else {
            return false
        }
        return rows.contains { $0["version"]?.intValue ?? 0 > 1 }
    }

    private mutating func untilQuiet() async throws(CouldNotRun) {
        let limit = max(options.timeout * 3, .seconds(90))
        let began = (onServer: now, here: ContinuousClock.now)
        var announced: Set<String> = []
        while let obstacle = try await read() {
            if max(.milliseconds((now - began.onServer).milliseconds), .now - began.here) >= limit {
                let reason =
                    "the node has been restarted, and was not quiet within \(TestContext.text(limit)): "
                    + "\(obstacle.finding), so this run could end the node"
                guard options.mayHarm else { throw CouldNotRun("\(reason). Nothing was written. \(Self.remedy)") }
                return recorder.warn(reason, options)
            }
            if announced.insert(obstacle.goal).inserted {
                options.inform(
                    "the node has been restarted; waiting \(obstacle.goal) (at most \(TestContext.text(limit)) in all)")
            }
            try? await Task.sleep(for: .seconds(1))
        }
    }

    /// Reads both dumps, and returns why the node is not quiet.
    private mutating func read() async throws(CouldNotRun) -> NodeActivity.Obstacle? {
        if let rows = try await dump("job-queues", id: "id", date: "dateCreated") { newestRow = rows.map(\.1).max() }
        if let queue = try await dump("schedule-queue", id: "jobId", date: "executionTime") {
            activity.note(queue, at: now)
        }
        return activity.obstacle(newestRow: newestRow, at: now)
    }

    /// A dump that is missing or has another form stops nothing.
    private mutating func dump(_ name: String, id: String, date: String) async throws(CouldNotRun) -> [(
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

    /// Tries twice. It returns nil if the response is no list, and throws if there is none.
    private mutating func list(_ path: String) async throws(CouldNotRun) -> [JSON]? {
        let request = TransportRequest(
            method: "GET", url: "\(admin.baseURL)/api/v1/cluster/\(path)", headers: RawCaller.client(admin).headers)
        var status: Int?
        for _ in 1...2 {
            let response = try? await RawResponse(recorder.unrecorded(request, timeout: options.timeout))
            if Task.isCancelled { throw CouldNotRun("interrupted") }
            guard let response, recorder.end == nil else { continue }
            status = response.status
            guard response.status == 200, let data = response.json?["data"] else { continue }
            now = response.header("Date").flatMap(RetryAfter.instant(httpDate:)) ?? recorder.wall()
            return data.isNull ? [] : data.arrayValue
        }
        guard let status else {
            throw CouldNotRun("\(admin.baseURL): \(recorder.end ?? Pace.silence) during the wait. Nothing was written")
        }
        if status >= 500 { warnOnce(unreadable: path) }
        return nil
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
