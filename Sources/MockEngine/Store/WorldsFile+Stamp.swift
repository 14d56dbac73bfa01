/// Keeps a worlds file with the state of the database that it was written for. Both get a new ``Stamp`` at each start
/// and each clean stop, so that no earlier copy of the database matches.
extension WorldsFile {
    /// Call this once the database is open, before anything is read from this file. A file that does not match is set
    /// aside, and one that was set aside for this database is taken back.
    ///
    /// - Parameter isEmpty: Whether the database has no world yet.
    package func tie(to store: Store, isEmpty: Bool) throws {
        try store.access { db in
            let found = try db.readStamp()
            db.stamp = found
            db.log.didLeaveRest = didLeaveRest
            let number = isEmpty && found.number == 0 ? try db.newStampNumber() : found.number
            try chooseFile(stamped: number, isNew: number != found.number)
            use(stampNumber: number)
            // Without a file the number stays, because the database may have been moved away from its file.
            if !SetAsideFiles.exists(path) { try db.write(Stamp(number: number, isAhead: true)) }
        }
        renewStamp(of: store)
    }

    private func chooseFile(stamped number: Int64, isNew: Bool) throws {
        let aside = SetAsideFiles(path: path)
        if SetAsideFiles.exists(path) {
            // Deleting the database gives a fresh start even if this file is damaged.
            let summary = isNew ? try? Self.summary(of: path) : try Self.summary(of: path)
            if summary?.stamps.contains(number) == true { return }
            if summary?.holdsData == false {
                try SetAsideFiles.delete(path)
                warn("\(path) had only copies for undo of another state of the database, and is deleted")
            } else {
                warn(
                    "\(path) belongs to another database, or to another state of this one, so its worlds and "
                        + "snapshots are set aside as \(try aside.add()); "
                        + "they are taken back when that database returns")
            }
        }
        if !isNew,
            let own = try aside.all().first(where: { (try? Self.summary(of: $0))?.stamps.contains(number) == true })
        {
            try aside.takeBack(own)
            warn("\(own) belongs to this database, and is taken back as \(path)")
        }
    }

    /// The file accepts both numbers while the database changes from one to the other, so that they match after a kill
    /// or a failure at any point. Emptying a log also writes it to the disk, which keeps that order in a power cut.
    package func renewStamp(of store: Store) {
        do {
            try store.access { db in
                let number = try db.newStampNumber()
                let exists = try access { file in
                    try file.run("INSERT OR IGNORE INTO stamps VALUES (?)", [number])
                    file.emptyLog()
                    return true
                }
                guard exists == true else { return }
                try db.write(Stamp(number: number, isAhead: db.stamp?.isAhead == true))
                use(stampNumber: number)
                db.emptyLog()
                try access { try $0.run("DELETE FROM stamps WHERE number <> ?", [number]) }
            }
        } catch {
            warn("\(path) may still match an earlier copy of its database: \(Store.reason(error))")
        }
    }
}
