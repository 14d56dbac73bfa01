import CivilTime
import MockCore

/// What the failure report needs from the core, read in one turn.
struct WorldFacts: Sendable {
    /// `url` is the world's URL for the test runner, and `insideURL` is its URL for the server itself.
    let url: String
    let insideURL: String
    let now: Instant
    let wall: Instant
    let clockMode: String
    let nextRun: Instant?
    let idleJobs: [IdleJob]
    let faults: [ActiveFault]
    let differences: [Difference]
    let quotaNotice: String?
    let unsentWebhookNotices: [String]
    let workerNotices: [String]
    let triggeredQuirks: [Quirk]

    init(_ turn: WorldTurn, host: String?) {
        let world = turn.world
        // This loads the seed if the world has not loaded it yet, and runs the jobs that are due.
        world.tick(wall: turn.wall)
        url = world.url(at: host)
        insideURL = world.baseURL
        now = turn.now
        wall = turn.wall
        clockMode = world.clockMode
        nextRun = world.nextRun
        idleJobs = world.idleJobs(amongFirst: FailureReport.shortList)
        faults = world.activeFaults
        differences = world.differences
        quotaNotice = world.quotaNotice
        unsentWebhookNotices = world.unsentWebhookNotices
        workerNotices = world.workerNotices
        triggeredQuirks = world.triggeredQuirks
    }
}
