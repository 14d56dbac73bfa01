import CivilTime
import Scheduler0API
import Scheduler0Client

/// The jobs of the scenario `runs`, by the rule that they test.
enum RunJobs: CaseIterable, Sendable {
    /// These are changed before their start. All recur, because a late update of a finished one-time job could make it
    /// active again, which crashes the real server.
    case deleted, inDeletedProject, paused, resumed, updated, shortened, extended
    case inactive, cron, interval, zoned, dated, oneTime, batch, ending, starting, sparse, stepped, longIntervals
    /// One job for each ``SpecField``, whose spec matches in all other fields.
    case nearMisses
    /// Each has a range of two seconds. One that runs twice is enough, because a busy server can skip a run.
    case ranges
    /// This job starts in 2099, and is updated.
    case distant
    /// This job is due after all that must not run. Once its run is in the log, theirs would be there too.
    case witness

    static let witnessSecond: Int64 = 4
    /// When the jobs that run most often end.
    static let lastSecond: Int64 = 32
    static let rangeStarts: [Int64] = [0, 2, 6]
    static let intervalSeconds: Int64 = 3
    static let maximumRuns = allCases.map(\.maximumRuns).reduce(0, +)

    /// A busy server skips the runs that it has missed. These seconds give it further chances for few executions.
    private static let thinningOut: [Int64] = [0, 1, 2, 4, 8, 16, lastSecond]

    /// The runs on a correct server if every change comes too late, with the one that the real server adds after an
    /// `endDate` that lies between two runs.
    private var maximumRuns: Int64 {
        switch self {
        case .inactive, .distant: 0
        case .ranges: 6
        case .oneTime, .witness: 1
        case .deleted, .inDeletedProject, .paused, .resumed, .updated, .ending, .starting, .sparse, .stepped: 2
        case .shortened, .longIntervals: 4
        case .cron, .zoned, .dated, .extended, .interval: 7
        case .nearMisses: 10
        case .batch: 12
        }
    }

    /// How many runs of each job the scenario waits for.
    var awaitedRuns: Int {
        switch self {
        case .cron, .extended: 3
        // The real server runs a job at its start whatever the spec says, so only a second run shows the spec.
        case .interval, .zoned, .dated: 2
        case .updated, .resumed, .oneTime, .batch, .witness: 1
        default: 0
        }
    }

    /// Creates all the jobs, and changes those that are to be changed.
    static func create(on timeline: Timeline, executor: Int64) async throws -> [RunJobs: [Job]] {
        let doomed = try await timeline.test.project("deleted before its job runs").id
        let jobs = try await timeline.create(
            allCases.map { ($0, $0.requests(timeline, executor, doomedProject: doomed)) })
        try await timeline.test.client.deleteProject(doomed, deletedBy: timeline.test.author)
        for kind in allCases {
            for job in jobs[kind] ?? [] { try await kind.change(job, timeline) }
        }
        return jobs
    }

    private func change(_ job: Job, _ timeline: Timeline) async throws {
        switch self {
        case .deleted: try await timeline.test.client.deleteJob(job.id, deletedBy: timeline.test.author)
        case .paused: try await timeline.update(job) { $0.status = .inactive }
        // A server that has lost the spec has made it a one-time job.
        case .resumed where job.spec?.isEmpty == false:
            try await timeline.update(job) { $0.status = .inactive }
            try await timeline.update(job) { $0.status = .active }
        case .updated, .distant: try await timeline.update(job) { $0.data = "updated" }
        case .shortened: try await timeline.update(job) { $0.endDate = Timestamp(timeline.date(1)) }
        case .extended: try await timeline.update(job) { $0.endDate = timeline.job(0, at: Self.thinningOut).endDate }
        default: break
        }
    }

    private func requests(_ timeline: Timeline, _ executor: Int64, doomedProject: Int64) -> [JobCreate] {
        var twice = timeline.job(executor, at: [0, 1])
        var often = timeline.job(executor, at: Self.thinningOut)
        switch self {
        case .deleted, .paused: return [twice]
        case .updated, .resumed: return [timeline.job(executor, at: [0, Self.lastSecond])]
        case .inDeletedProject:
            twice.projectID = doomedProject
            return [twice]
        case .inactive:
            twice.status = .inactive
            return [twice]
        case .shortened: return [timeline.job(executor, at: [0, 1, 2, 3])]
        case .extended: return [timeline.job(executor, spec: often.spec, to: 1)]
        case .cron: return [often]
        case .interval: return [timeline.job(executor, spec: "@every \(Self.intervalSeconds)s", to: 18)]
        case .longIntervals: return ["@every 1m1s", "@every 1h"].map { timeline.job(executor, spec: $0) }
        case .zoned:
            // Neither the hour nor the minute is the same as in UTC, and the offset never changes.
            let offset = (5 * 60 + 45) * 60
            often.spec = timeline.spec(at: Self.thinningOut, naming: [.minute, .hour], offset: offset)
            often.timezone = "Asia/Kathmandu"
            often.timezoneOffset = Int64(offset)
            often.startDate = Timestamp(text: timeline.start.rfc3339(offsetSeconds: offset))
            often.endDate = often.endDate?.instant.map { Timestamp(text: $0.rfc3339(offsetSeconds: offset)) }
            return [often]
        case .dated:
            often.spec = timeline.spec(at: Self.thinningOut, naming: [.day, .month, .weekday])
            return [often]
        case .nearMisses:
            return SpecField.allCases.map {
                timeline.job(executor, spec: timeline.spec(at: [0, 1, 2, 3], missing: $0))
            }
        case .stepped:
            return [timeline.job(executor, spec: "\(timeline.start.secondsRoundedDown % 3)-59/3 * * * * *", to: 3)]
        case .ranges:
            return Self.rangeStarts.compactMap { second in
                timeline.rangeSpec(from: second).map { timeline.job(executor, spec: $0, from: second, to: second + 1) }
            }
        case .distant:
            var job = timeline.job(executor, spec: "@yearly")
            (job.startDate, job.endDate) = ("2099-01-01T00:00:00Z", "2099-01-01T00:00:01Z")
            return [job]
        case .oneTime: return [timeline.job(executor)]
        // The real server stores a batch in parts of eleven. Read in source: server-behaviour 5.
        case .batch: return Array(repeating: timeline.job(executor), count: 12)
        case .ending: return [timeline.job(executor, spec: "* * * * * *", to: 1)]
        case .starting: return [timeline.job(executor, spec: timeline.spec(at: [0, 1, 3, 4]), from: 3, to: 4)]
        case .sparse: return [timeline.job(executor, spec: timeline.spec(at: [0]))]
        case .witness: return [timeline.job(executor, from: Self.witnessSecond)]
        }
    }
}
