import Synchronization

/// A pool of connections for stores in memory. A store borrows one for each access.
///
/// A connection takes 300 KiB, and more than a millisecond to read the schema and prepare its statements, so worlds
/// share them. A store with indexes of its own has a different schema, and reserves a connection instead.
final class Connections: Sendable {
    /// A connection that any thread may take, with the stamps of the pages that it used last.
    fileprivate struct IdleConnection: Sendable {
        nonisolated(unsafe) let db: Database
        let contents: Pages.Stamp
        let definitions: Pages.Stamp
        let changeCounter: UInt32
    }

    /// Holds one store's connection between accesses. The connection closes when the store releases the reservation.
    final class Reservation {
        fileprivate var idle: IdleConnection?
        private let connections: Connections

        fileprivate init(_ connections: Connections) { self.connections = connections }

        deinit { connections.reservations.subtract(1, ordering: .relaxed) }
    }

    /// Above this limit, the least recently used connection is closed.
    static let maximumIdle = 32
    /// Beyond this limit, stores with indexes of their own share the idle connections.
    static let maximumReservations = 1_024

    /// The most recently used connection is last.
    private let idle = Mutex<[IdleConnection]>([])
    private let reservations = Atomic(0)

    /// Returns nil if `maximumReservations` is reached.
    func reserve() -> Reservation? {
        let count = reservations.add(1, ordering: .relaxed).newValue
        let reservation = Reservation(self)
        return count <= Self.maximumReservations ? reservation : nil
    }

    /// Returns a connection to `pages`. The pages are moved into it rather than copied, so that the cost of a write
    /// does not depend on their number.
    func lend(_ pages: inout Pages, from reservation: Reservation? = nil) throws -> Database {
        let own = reservation?.idle.take().flatMap { $0.definitions === pages.definitions ? $0 : nil }
        let found =
            own
            ?? idle.withLock { idle -> IdleConnection? in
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
        // SQLite drops its page cache when the file's change counter differs from the one it saw last.
        if found.contents !== pages.contents { pages.changeCounter = found.changeCounter &+ 1 }
        swap(&file.pages, &pages)
        return found.db
    }

    /// Moves the connection's pages back into `pages`, and keeps the connection for reuse.
    func takeBack(_ db: Database, _ pages: inout Pages, into reservation: Reservation? = nil) {
        guard let file = db.memory else { return }
        if db.isInsideTransaction { try? db.script("ROLLBACK") }
        swap(&file.pages, &pages)
        guard !db.isInsideTransaction else { return }
        let entry = IdleConnection(
            db: db, contents: pages.contents, definitions: pages.definitions, changeCounter: pages.changeCounter)
        if let reservation {
            reservation.idle = entry
            return
        }
        // The evicted connection is returned so that it closes outside the lock.
        _ = idle.withLock { idle -> IdleConnection? in
            idle.append(entry)
            return idle.count > Self.maximumIdle ? idle.removeFirst() : nil
        }
    }
}
