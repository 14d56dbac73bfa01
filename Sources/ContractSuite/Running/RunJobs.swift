import CivilTime
import Scheduler0API
import Scheduler0Client

/// The jobs of the scenario `runs`, by the rule that they test.
enum RunJobs: CaseIterable, Sendable {

    case deleted, paused, updated, inactive, cron, interval, zoned, oneTime, batch, ending, starting, sparse
    /// This job is due after all that must not run. Once its run is in the log, theirs would be there too.
    case witness

    static let witnessSecond: Int64 = 4
    /// The runs of a correct server until the timeline ends: 10 for each of `cron` and `zoned`, 20 for `interval`,
    /// 12 for `batch`, and 11 for the others, if `deleted` and `paused` are changed too late.
    static let maximumRuns: Int64 = 63

    /// How many runs of each job the scenario waits for.
    var awaitedRuns: Int {
        switch self {
        case .cron: 3
        // The real server runs a job at its start whatever the spec says, so only a second run shows the zone.
        case .interval, .zoned: 2
        case .updated, .oneTime, .batch, .witness: 1
        case .deleted, .paused, .inactive, .ending, .starting, .sparse: 0
        }
    }

    /// Creates all the jobs, and changes those that are to be changed.
    static func create(on timeline: Timeline, executor: Int64) async throws -> [RunJobs: [Job]] {
        let jobs = try await timeline.create(allCases.map { ($0, $0.requests(timeline, executor)) })
        let test = timeline.test
        for job in jobs[.deleted] ?? [] { try await test.client.deleteJob(job.id, deletedBy: test.author) }
        for job in jobs[.paused] ?? [] {
            _ = try await test.client.updateJob(
                job.id, JobUpdate(modifiedBy: test.author, projectID: job.projectID, status: .inactive))
        }
        for job in jobs[.updated] ?? [] {
            _ = try await test.client.updateJob(
                job.id, JobUpdate(modifiedBy: test.author, projectID: job.projectID, data: "updated"))
        }
        return jobs
    }

    private func requests(_ timeline: Timeline, _ executor: Int64) -> [JobCreate] {
        let everySecond = "* * * * * *"
        switch self {
        case .deleted, .paused: return [timeline.job(executor, spec: Self.spec(timeline, at: [0, 1]))]
        case .inactive:
            var job = timeline.job(executor, spec: Self.spec(timeline, at: [0, 1]))
            job.status = .inactive
            return [job]
        case .cron: return [timeline.job(executor, spec: Self.spec(timeline, at: Self.thinningOut))]
        case .interval: return [timeline.job(executor, spec: "@every 3s")]
        case .zoned:
            // Neither the hour nor the minute is the same as in UTC, and the offset never changes.
            let offset = (5 * 60 + 45) * 60
            var job = timeline.job(executor, spec: Self.spec(timeline, at: Self.thinningOut, offset: offset))
            job.timezone = "Asia/Kathmandu"
            job.startDate = Timestamp(text: timeline.start.rfc3339(offsetSeconds: offset))
            job.endDate = Timestamp(text: timeline.date(Timeline.length).rfc3339(offsetSeconds: offset))
            return [job]
        case .updated, .oneTime: return [timeline.job(executor)]
        // The real server stores a batch in parts of eleven. Read in source: server-behaviour 5.
        case .batch: return Array(repeating: timeline.job(executor), count: 12)
        case .ending: return [timeline.job(executor, spec: everySecond, to: 1)]
        case .starting: return [timeline.job(executor, spec: Self.spec(timeline, at: [0, 1, 3]), from: 3)]
        case .sparse: return [timeline.job(executor, spec: Self.spec(timeline, at: [0]))]
        case .witness: return [timeline.job(executor, from: Self.witnessSecond)]
        }
    }

    /// A busy server skips the runs that it has missed. These seconds give it further chances for few executions.
    private static let thinningOut: [Int64] = [0, 1, 2, 4, 8, 16, 24, 32, 40, 50]

    /// A spec of six fields that matches these seconds of the timeline. With `offset` it matches only in that zone.
    private static func spec(_ timeline: Timeline, at seconds: [Int64], offset: Int? = nil) -> String {
        let times = seconds.map { timeline.date($0).secondsRoundedDown + Int64(offset ?? 0) }
        func field(unit: Int64, count: Int64) -> String {
            Set(times.map { $0 / unit % count }).sorted().map { String($0) }.joined(separator: ",")
        }
        let minutesAndHours = offset == nil ? "* *" : "\(field(unit: 60, count: 60)) \(field(unit: 3600, count: 24))"
        return "\(field(unit: 1, count: 60)) \(minutesAndHours) * * *"
    }
}
