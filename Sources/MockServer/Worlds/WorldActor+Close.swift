import Logging
import MockCore

extension WorldActor {
    /// Called after the last request, so that the database file is complete without its write-ahead log.
    func closeDatabase() {
        do { try world.closeDatabase() } catch {
            logger.warning("keep the -wal file with the database, because it still holds data: \(error)")
        }
    }
}
