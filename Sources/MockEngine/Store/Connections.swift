import Synchronization

/// The connections that stores in memory share: a store has one for as long as an access lasts.
///
/// A connection takes 300 KiB, and more than a millisecond to read the definitions and prepare its statements. Here there
/// are as many as work at the same time, and one more for each world that has indexes of its own.
final class Connections: Sendable {
    /// A connection that any thread may take, and what it remembers of the pages that it had last.
    private struct Idle: Sendable {
        nonisolated(unsafe) let db: Database
        let contents: Pages.Stamp
        let definitions: Pages.Stamp
        let changeCounter: UInt32
    }

    /// Beyond these, the one that was used longest ago is closed.
    static let mostIdle = 32

    /// In the order of their last use.
    private let idle = Mutex<[Idle]>([])

    /// A connection to `pages`. They are moved there, not copied, so that a write costs the same however many they are.
    func lend(_ pages: inout Pages) throws -> Database {
        let found = idle.withLock { idle -> Idle? in
            let place =
                idle.lastIndex { $0.contents === pages.contents }
                ?? idle.lastIndex { $0.definitions === pages.definitions }
            return place.map { idle.remove(at: $0) }
        }
        guard let found, let file = found.db.memory else {
            let db = try Database(pages)
            pages = Pages()
            return db
        }
        // SQLite forgets the pages that it has cached when it finds a count of commits that it has not seen.
        if found.contents !== pages.contents { pages.changeCounter = found.changeCounter &+ 1 }
        swap(&file.pages, &pages)
        return found.db
    }

    /// Moves the pages back to where they came from.
    func takeBack(_ db: Database, _ pages: inout Pages) {
        guard let file = db.memory else { return }
        if db.isInsideTransaction { try? db.script("ROLLBACK") }
        swap(&file.pages, &pages)
        guard !db.isInsideTransaction else { return }
        let entry = Idle(
            db: db, contents: pages.contents, definitions: pages.definitions, changeCounter: pages.changeCounter)
        // Closed outside the lock.
        _ = idle.withLock { idle -> Idle? in
            idle.append(entry)
            return idle.count > Self.mostIdle ? idle.removeFirst() : nil
        }
    }
}
