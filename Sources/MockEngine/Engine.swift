package import CivilTime

/// Fires jobs, using a store, a clock and an agenda of planned events.
///
/// The engine knows no API. Each API supplies its jobs through a `JobSource`, and sets timers for other delayed work.
/// The engine is synchronous and deterministic. It is not `Sendable`, because it stays inside its world's actor.
package final class Engine {
    package let store: Store
    package var clock: WorldClock
    package var agenda = Agenda()
    package var deliveries = ActiveDeliveries()
    package var progress = Progress()
    package var sinceLoad = SinceLoad()
    /// This is nil unless the current or last advance has asked for it.
    package var tally: RunTally?
    /// For each table, the highest ID that an undo has discarded.
    package var usedIDs: [String: Int64] = [:]
    package var faults: Faults
    package var advance: Advance?
    package internal(set) var awaitedRuns: [AwaitedRun] = []
    /// Increases with each reset, restore and state load. Work begun in an earlier generation must not touch the world.
    package var generation = 0
    /// The retry schedule while the store is failing, and nil otherwise.
    var backoff: StoreBackoff?
    /// The jobs that have lost their next run during the current advance.
    private(set) var stopped: [StoppedJob] = []
    /// When the world was made, by its own clock.
    package var createdAt: Instant
    /// This world's URL, such as `http://127.0.0.1:7070/worlds/a`. It is final only once the server listens.
    package var baseURL: String { didSet { addresses = WorldAddresses(baseURL: baseURL, hosts: addresses.hosts) } }
    package var addresses: WorldAddresses
    /// Internal errors, such as a failed SQL statement. The server logs and removes them.
    package var failures: [String] = []

    /// Handles a timer that is due. It must set the timer again or clear it, or the timer stays due.
    package typealias TimerHandler = (_ subject: Int64, _ db: Database) throws -> Void

    private(set) var sources: [Int64: (Database) -> any JobSource] = [:]
    package private(set) var timers: [String: TimerHandler] = [:]

    /// - Parameter seed: The random seed for faults.
    package init(store: Store, wall: Instant, baseURL: String, seed: UInt64) {
        self.store = store
        faults = Faults(seed: seed)
        clock = WorldClock(mode: .real, wall: wall)
        createdAt = wall
        self.baseURL = baseURL
        addresses = WorldAddresses(baseURL: baseURL)
    }

    /// Registers an API's jobs for firing. The engine calls `open` for each batch of runs.
    package func add<Source: JobSource>(_ open: @escaping (Database) -> Source) {
        sources[Source.number] = open
        agenda.add(.runs(source: Source.number))
    }

    package func onTimer(_ name: String, _ handler: @escaping TimerHandler) { timers[name] = handler }

    /// Runs `body` in a transaction. If it throws, the clock, the agenda and new deliveries are rolled back with the
    /// database. Webhooks are sent only after the outermost transaction commits.
    package func transaction<T>(_ db: Database, _ body: () throws -> T) throws -> T {
        let isOutermost = !db.isInsideTransaction
        let before = (
            clock: clock, progress: progress, deliveries: deliveries.mark, place: agenda.lastSequence,
            stopped: stopped.count, awaitedRuns: awaitedRuns, tallied: tally?.uncommitted.count ?? 0
        )
        do {
            let result = try db.transaction(body)
            if isOutermost {
                deliveries.release()
                tally?.commit()
            }
            return result
        } catch {
            clock = before.clock
            progress = before.progress
            tally?.uncommitted.removeSubrange(before.tallied...)
            awaitedRuns = before.awaitedRuns
            deliveries.goBack(to: before.deliveries)
            stopped.removeLast(stopped.count - before.stopped)
            agenda.goBack(to: before.place)
            throw error
        }
    }

    /// Records that a job has lost its next run, so that the current advance can report it.
    package func noteStopped<Source: JobSource>(_ job: Int64, of source: Source) throws {
        guard advance != nil, stopped.count < 1000 else { return }
        stopped.append(StoppedJob(source: Source.number, id: job, name: try source.name(of: job)))
    }

    package func begin(_ advance: Advance) {
        self.advance = advance
        progress = Progress()
        stopped = []
    }

    /// Resolves a webhook URL that is only a path, such as `/__sink/orders`, against this world's URL.
    package func absolute(_ url: String) -> String { url.hasPrefix("/") ? baseURL + url : url }

    // MARK: Single values of the store

    package func keep(_ name: String, _ value: any StoredValue, _ db: Database) throws {
        try db.run("INSERT OR REPLACE INTO world (name, value) VALUES (?, ?)", [name, value])
    }

    package func forget(_ name: String, _ db: Database) throws {
        try db.run("DELETE FROM world WHERE name = ?", [name])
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
        try db.run("DELETE FROM world WHERE name IN ('clock_rate', 'clock_distance')")
        clock.set(mode)
        try saveClock(db)
    }

    /// Stores the time of a frozen or ticking clock, so that it continues from there when the world is reopened. A real
    /// clock stores nothing. An old `clock_rate` is deleted by `setClock`, not here.
    package func saveClock(_ db: Database) throws {
        switch clock.mode {
        case .frozen(let instant): try keep("frozen_at", instant.milliseconds, db)
        case .real: try db.run("DELETE FROM world WHERE name = 'frozen_at'")
        case .ticking(_, _, let rate):
            try keep("frozen_at", clock.latest.milliseconds, db)
            try keep("clock_rate", rate, db)
            if rate == 1 { try keep("clock_distance", (clock.latest - clock.wall).milliseconds, db) }
        }
    }

    /// Lets a stored clock that runs as fast as the real one keep its distance from that. Call it before `reload`.
    package func bringStoredClockUpToDate(_ db: Database) throws {
        guard try value("clock_distance", db) != nil else { return }
        try keep("frozen_at", clock.wall.milliseconds + number("clock_distance", db), db)
    }

    /// Reloads cached state from the database. Webhooks that were in flight when it was written are sent again, because
    /// their outcomes can no longer arrive.
    /// Documented: product decisions, Deliveries.
    package func reload(_ db: Database) throws {
        try db.run("UPDATE schedules SET in_flight = 0, due_at = attempt_at WHERE in_flight = 1")
        createdAt = Instant(milliseconds: try db.count("SELECT value FROM world WHERE name = 'created_at'"))
        if let now = try db.first("SELECT value FROM world WHERE name = 'frozen_at'", [], { $0[0] as Instant? }) ?? nil
        {
            let rate = try db.count("SELECT value FROM world WHERE name = 'clock_rate'")
            clock.set(rate > 0 ? .ticking(from: now, since: clock.wall, rate: rate) : .frozen(now))
            if rate == 1 { try saveClock(db) }
        } else {
            clock.set(.real)
        }
        generation += 1
        advance?.isSuperseded = true
        deliveries.forgetAll()
        awaitedRuns = []
        try reloadUsedIDs(db)
        try agenda.reload(db)
        sinceLoad = SinceLoad(sequence: agenda.lastSequence)
    }
}

/// What has happened since a world's data was last loaded or replaced.
package struct SinceLoad {
    /// A run with a higher sequence number was planned since.
    package var sequence: Int64 = 0
    package var hasAdvanced = false
    package var hasRunJob = false
}
