import Synchronization

/// The connections that stores in memory share: a store has one for as long as an access lasts.
///
/// A connection takes 300 KiB, and more than a millisecond to read the definitions and prepare its statements. Here there
/// are as many as work at the same time. A store with indexes of its own can use no other's connection, so it keeps one.
final class Connections: Sendable {
    /// A connection that any thread may take, and what it remembers of the pages that it had last.
    fileprivate struct Idle: Sendable {
        nonisolated(unsafe) let db: Database
        let contents: Pages.Stamp
        let definitions: Pages.Stamp
        let changeCounter: UInt32
    }

    /// Holds one store's connection between accesses, and closes it when the store lets go.
    final class Reservation {
        fileprivate var idle: Idle?
        private let connections: Connections

        fileprivate init(_ connections: Connections) { self.connections = connections }

        deinit { connections.reservations.subtract(1, ordering: .relaxed) }
    }

    /// Beyond these, the one that was used longest ago is closed.
    static let mostIdle = 32
    /// Further stores with indexes of their own take turns with the idle connections.
    static let mostReservations = 1_024

    /// In the order of their last use.
    private let idle = Mutex<[Idle]>([])
    private let reservations = Atomic(0)

    /// Nil when there are too many.
    func reserve() -> Reservation? {
        let count = reservations.add(1, ordering: .relaxed).newValue
        let reservation = Reservation(self)
        return count <= Self.mostReservations ? reservation : nil
    }

    /// A connection to `pages`. They are moved there, not copied, so that a write costs the same however many they are.
    func lend(_ pages: inout Pages, from reservation: Reservation? = nil) throws -> Database {
        let own = reservation?.idle.take().flatMap { $0.definitions === pages.definitions ? $0 : nil }
        let found =
            own
            ?? idle.withLock { idle -> Idle? in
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
    func takeBack(_ db: Database, _ pages: inout Pages, into reservation: Reservation? = nil) {
        guard let file = db.memory else { return }
        if db.isInsideTransaction { try? db.script("ROLLBACK") }
        swap(&file.pages, &pages)
        guard !db.isInsideTransaction else { return }
        let entry = Idle(
            db: db, contents: pages.contents, definitions: pages.definitions, changeCounter: pages.changeCounter)
        if let reservation { return reservation.idle = entry }
        // Closed outside the lock.
        _ = idle.withLock { idle -> Idle? in
            idle.append(entry)
            return idle.count > Self.mostIdle ? idle.removeFirst() : nil
        }
    }
}
