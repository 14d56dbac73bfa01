import WireJSON

/// One world's part of the ``WorldsFile``: its snapshots, its history with the lasting copies, and its data unless it
/// has a database of its own.
package final class StoredWorld {
    private static let dataImage = "data"
    private static let snapshotPrefix = "snapshot/"

    fileprivate let file: WorldsFile
    fileprivate let name: String
    /// The images in the file. Those that can change have the contents that were last written.
    private var images: [String: Store.Contents?] = [:]
    private var history = ClockHistory()
    /// Why the last write failed, if it did.
    fileprivate private(set) var failure: (any Error)?
    /// Whether the last write failed, and had data or a snapshot that exists nowhere else.
    fileprivate private(set) var lacksData = false

    package init(name: String, in file: WorldsFile) { (self.name, self.file) = (name, file) }

    private static func image(ofCopy number: Int) -> String { "copy/\(number)" }

    func hasCopy(_ number: Int) -> Bool { images.keys.contains(Self.image(ofCopy: number)) }

    /// A copy is read only when an undo needs it, so that it does not slow the start.
    func copy(_ number: Int, for world: World) throws -> Snapshot? {
        guard hasCopy(number) else { return nil }
        return Snapshot(try world.engine.store.upgraded(file.read(Self.image(ofCopy: number), of: name)))
    }

    /// Gives a new world what is stored of it.
    func load(into world: World) throws {
        let store = world.engine.store
        if !store.isInMemory { try file.tie(to: store, isEmpty: store.access(world.isEmpty)) }
        guard let entry = try file.entry(of: name) else { return }
        history = ClockHistory(json: try JSON.parse(entry.history))
        world.history = history
        if store.stamp?.isAhead == true {
            world.history.note(
                "any that were made while the worlds file was missing or could not be written", isOfUser: true)
        }
        for image in entry.images {
            images[image] = .some(nil)
            guard image == Self.dataImage || image.hasPrefix(Self.snapshotPrefix) else { continue }
            let written = try file.read(image, of: name)
            let contents = try world.engine.store.upgraded(written)
            images[image] = written
            if image == Self.dataImage {
                world.engine.store.take(contents)
            } else {
                world.snapshots[String(image.dropFirst(Self.snapshotPrefix.count))] = Snapshot(contents)
            }
        }
    }

    /// Writes what has changed, in one transaction.
    ///
    /// - Parameter addingOnly: Keeps the copies that are no longer needed, in case the present change fails.
    func save(_ world: World, addingOnly: Bool = false) throws {
        guard !world.awaitsSeed else { return }
        var wanted: [String: Store.Contents?] = addingOnly ? images : [:]
        if let data = world.engine.store.contents { wanted[Self.dataImage] = data }
        for (name, snapshot) in world.snapshots { wanted[spelled(Self.snapshotPrefix + name)] = snapshot.contents }
        var changes = wanted.compactMap { image, contents in
            contents.flatMap { $0.change(of: image, since: images[image] ?? nil) }
        }
        lacksData = !changes.isEmpty
        for number in world.history.lastingNumbers {
            let image = Self.image(ofCopy: number)
            let new = hasCopy(number) ? nil : world.historyMemory.copy(number, of: world)?.contents
            if let change = new?.change(of: image, since: nil) { changes.append(change) }
            if new != nil || hasCopy(number) { wanted[image] = .some(nil) }
        }
        let removed = images.keys.filter { !wanted.keys.contains($0) }
        let isSameHistory =
            world.history.moves == history.moves
            && (history.moves.isEmpty || world.history.isSeriesOver == history.isSeriesOver)
        if !changes.isEmpty || !removed.isEmpty || !isSameHistory {
            let isRunning = !world.isClockFrozen && world.nextRun != nil
            try file.write(
                changes, removing: removed, history: world.history.json.text, isRunning: isRunning, of: name)
        }
        (images, history, lacksData) = (wanted, world.history, false)
        // If this fails, an undo after the next start only asks without need.
        if world.engine.store.stamp?.isAhead == true, file.isOpen { try? world.engine.store.setAhead(false) }
    }

    /// An image's name as the file has it. SQLite tells the Unicode forms of a name apart, and Swift does not.
    private func spelled(_ image: String) -> String { images.index(forKey: image).map { images[$0].key } ?? image }

    /// A failure is logged once, and the next call tries again.
    fileprivate func saveOrReport(_ world: World) {
        do {
            try save(world)
            failure = nil
        } catch {
            // The database keeps the write that the history lacks. If it fails too, it has taken no write.
            try? world.engine.store.setAhead(true)
            guard exchange(&failure, with: error) == nil else { return }
            world.failures.append("the latest changes of this world are not stored in \(file.path): \(error)")
        }
    }
}

extension World {
    /// Under `--database`, call this after anything that may have changed the world, and before responding.
    package func storeChanges() { stored?.saveOrReport(self) }

    /// While changes exist only in memory, no write may be acknowledged, because a crash would lose it. Returns the
    /// error for such a write, or nil if everything is stored by now.
    private func errorWhileUnstored() -> ControlError? {
        guard let stored, stored.lacksData else { return nil }
        storeChanges()
        return stored.lacksData ? storageError : nil
    }

    package func errorWhileUnstored(for call: ControlCall) -> ControlError? {
        stored != nil && call.changesStoredData ? errorWhileUnstored() : nil
    }

    /// The error for a control call that must not be applied, because its change could not be stored.
    package func errorBeforeStoring(_ call: ControlCall) -> ControlError? {
        if let error = errorWhileUnstored(for: call) { return error }
        // Of a world with a database of its own, only the snapshots exist nowhere else.
        guard let stored, call.changesStoredData, engine.store.isInMemory || call.changesSnapshots else { return nil }
        do { try stored.file.checkWritable() } catch { return .cannotWrite(stored.file, error) }
        return nil
    }

    /// Why the world's last change is not in its file, if it is not.
    package var storageError: ControlError? {
        guard let stored, let failure = stored.failure else { return nil }
        let reason = (failure as? DatabaseError)?.storageProblem ?? Store.reason(failure)
        return ControlError(
            status: 503, error: "the latest change of this world cannot be stored in \(stored.file.path): \(reason)",
            hint: "it is kept in memory, and further writes are refused until it is stored")
    }

    /// Call this at a clean stop, after every world has been stored.
    package func renewStamp() { stored?.file.renewStamp(of: engine.store) }

    /// The same error as a response of the request's API, with the status that it gives to a database's failure.
    package func responseWhileUnstored(to request: APIRequest) -> HTTPResponse? {
        guard request.call.method != "GET", errorWhileUnstored() != nil else { return nil }
        let reason = (stored?.failure as? DatabaseError).flatMap { $0.isLostFile ? nil : $0.storageProblem }
        return api(of: request).errorResponse(
            "the world cannot be stored; \(reason ?? "see the mock's log")", status: 500)
    }

    /// Removes the world from its file, and keeps later turns from storing it. If this throws, nothing has changed.
    package func removeFromFile() throws {
        guard let stored else { return }
        try stored.file.remove(stored.name)
        self.stored = nil
    }
}

extension ControlError {
    package static func cannotWrite(_ file: WorldsFile, _ error: any Error) -> ControlError {
        let cause = ours(error)
        return ControlError(status: 503, error: "\(file.path) cannot be written: \(cause.error)", hint: cause.hint)
    }
}
