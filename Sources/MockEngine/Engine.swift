package import CivilTime

/// What fires jobs: a store, a clock, and the order in which things fall due.
///
/// It knows no API. Each API in front of it tells it of its jobs through a `JobSource`, and of whatever else has to happen
/// later through a timer. Synchronous and deterministic; not `Sendable`: it lives with its world inside one actor.
package final class Engine {
    package let store: Store
    package var clock: WorldClock
    package var agenda = Agenda()
    package var deliveries = ActiveDeliveries()
    package var progress = Progress()
    package var faults: Faults
    package var advance: Advance?
    /// Increases with each reset, restore and state load. Work begun in an earlier generation must not touch the world.
    package var generation = 0
    /// Set while the store fails.
    var backoff: StoreBackoff?
    /// Jobs that have lost their next run during the advance under way, and whose they are.
    private(set) var stopped: [StoppedJob] = []
    /// When the world was made, by its own clock.
    package var createdAt: Instant
    /// Where this world is reached, `http://127.0.0.1:7070/worlds/a`; known once the server listens.
    package var baseURL: String
    /// Failures that are ours (a failing statement), for the log; the caller empties it.
    package var failures: [String] = []

    /// What to do when a timer of that name rings; the handler sets it anew or clears it.
    package typealias TimerHandler = (_ subject: Int64, _ db: Database) throws -> Void

    private(set) var sources: [Int64: (Database) -> any JobSource] = [:]
    package private(set) var timers: [String: TimerHandler] = [:]

    /// - Parameter seed: What chance follows from.
    package init(store: Store, wall: Instant, baseURL: String, seed: UInt64) {
        self.store = store
        faults = Faults(seed: seed)
        clock = WorldClock(mode: .real, wall: wall)
        createdAt = wall
        self.baseURL = baseURL
    }

    /// From now on the jobs that `open` tells of are fired. A source is opened for each batch of runs.
    package func add<Source: JobSource>(_ open: @escaping (Database) -> Source) {
        sources[Source.number] = open
        agenda.add(.runs(source: Source.number))
    }

    package func onTimer(_ name: String, _ handler: @escaping TimerHandler) { timers[name] = handler }

    /// One transaction: kept when `body` returns; undone when it throws, with what the engine remembers of it. A webhook
    /// leaves only when the transaction that decided it has been committed.
    package func transaction<T>(_ db: Database, _ body: () throws -> T) throws -> T {
        let isOutermost = !db.isInsideTransaction
        let before = (
            clock: clock, progress: progress, deliveries: deliveries.mark, place: agenda.lastSequence,
            stopped: stopped.count
        )
        do {
            let result = try db.transaction(body)
            if isOutermost { deliveries.release() }
            return result
        } catch {
            clock = before.clock
            progress = before.progress
            deliveries.goBack(to: before.deliveries)
            stopped.removeLast(stopped.count - before.stopped)
            agenda.goBack(to: before.place)
            throw error
        }
    }

    /// To be called when a job has no next run any more; an advance tells of it.
    package func noteStopped<Source: JobSource>(_ job: Int64, of source: Source) throws {
        guard advance != nil, stopped.count < 1000 else { return }
        stopped.append(StoppedJob(source: Source.number, id: job, name: try source.name(of: job)))
    }

    package func begin(_ advance: Advance) {
        self.advance = advance
        progress = Progress()
        stopped = []
    }

    /// A webhook address that is only a path means this world: `/__sink/orders`.
    package func absolute(_ url: String) -> String { url.hasPrefix("/") ? baseURL + url : url }

    // MARK: Single values of the store

    package func keep(_ name: String, _ value: any StoredValue, _ db: Database) throws {
        try db.run("INSERT OR REPLACE INTO world (name, value) VALUES (?, ?)", [name, value])
    }

    package func value(_ name: String, _ db: Database) throws -> String? {
        try db.first("SELECT value FROM world WHERE name = ?", [name]) { $0[0] as String }
    }

    /// The stored number, or 0 if there is none.
    package func number(_ name: String, _ db: Database) throws -> Int64 {
        try db.count("SELECT value FROM world WHERE name = ?", [name])
    }

    package func increment(_ name: String, _ db: Database) throws {
        try db.run("UPDATE world SET value = MIN(value + 1, (1 << 53) - 1) WHERE name = ?", [name])
    }

    package func setClock(_ mode: WorldClock.Mode, _ db: Database) throws {
        try db.run("DELETE FROM world WHERE name = 'clock_rate'")
        clock.set(mode)
        try saveClock(db)
    }

    /// The instant of a frozen clock is part of the world; a real clock leaves nothing behind. One that ticks goes on from
    /// here when the world is opened again. (`clock_rate` is deleted where the mode is set.)
    package func saveClock(_ db: Database) throws {
        switch clock.mode {
        case .frozen(let instant): try keep("frozen_at", instant.milliseconds, db)
        case .real: try db.run("DELETE FROM world WHERE name = 'frozen_at'")
        case .ticking(_, _, let rate):
            try keep("frozen_at", clock.latest.milliseconds, db)
            try keep("clock_rate", rate, db)
        }
    }

    /// Reloads cached state from the database. What was in flight when it was written is delivered again: who would have told how
    /// it went belongs to another past. Documented: product decisions, Deliveries.
    package func reload(_ db: Database) throws {
        try db.run("UPDATE schedules SET in_flight = 0, due_at = attempt_at WHERE in_flight = 1")
        createdAt = Instant(milliseconds: try db.count("SELECT value FROM world WHERE name = 'created_at'"))
        if let now = try db.first("SELECT value FROM world WHERE name = 'frozen_at'", [], { $0[0] as Instant? }) ?? nil
        {
            let rate = try db.count("SELECT value FROM world WHERE name = 'clock_rate'")
            clock.set(rate > 0 ? .ticking(from: now, since: clock.wall, rate: rate) : .frozen(now))
        } else {
            clock.set(.real)
        }
        generation += 1
        advance?.isSuperseded = true
        deliveries.forgetAll()
        try agenda.reload(db)
    }
}
