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
    let heldWebhooks: [Delivery]
    let unreachableJob: UnreachableJob?
    let jobs: [String]
    let faults: [ActiveFault]
    let differences: [Difference]
    let quotaNotice: String?
    let unsentWebhookNotices: [String]
    let workerNotices: [String]
    let triggeredQuirks: [Quirk]

    init(of actor: isolated WorldActor, host: String?) {
        actor.beginTurn()
        defer { actor.logFailures() }
        let turn = actor.turn
        let world = turn.world
        // This loads the seed if the world has not loaded it yet, and runs the jobs that are due.
        world.tick(wall: turn.wall)
        url = world.url(at: host)
        insideURL = world.baseURL
        now = turn.now
        wall = turn.wall
        clockMode = world.clockMode
        heldWebhooks = actor.webhooks.held.deliveries
        nextRun = [world.nextRun, world.nextRun(after: heldWebhooks)].compactMap(\.self).min()
        unreachableJob = world.unreachableJob(wall: turn.wall)
        jobs = world.describeJobs(first: FailureReport.shortList)
        faults = world.activeFaults
        differences = world.differences
        quotaNotice = world.quotaNotice
        unsentWebhookNotices = world.unsentWebhookNotices
        workerNotices = world.workerNotices
        triggeredQuirks = world.triggeredQuirks
    }
}
