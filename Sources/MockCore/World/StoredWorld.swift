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
    private var hasFailed = false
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
        guard let entry = try file.entry(of: name) else { return }
        history = ClockHistory(json: try JSON.parse(entry.history))
        world.history = history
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
        for (name, snapshot) in world.snapshots { wanted[Self.snapshotPrefix + name] = snapshot.contents }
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
    }

    /// A failure is logged once, and the next call tries again.
    fileprivate func saveOrReport(_ world: World) {
        do {
            try save(world)
            hasFailed = false
        } catch {
            guard !exchange(&hasFailed, with: true) else { return }
            world.failures.append("the latest changes of this world are not stored in \(file.path): \(error)")
        }
    }
}

extension World {
    /// Under `--database`, call this after anything that may have changed the world, and before responding.
    package func storeChanges() { stored?.saveOrReport(self) }

    /// While changes exist only in memory, no write may be acknowledged, because a crash would lose it. Returns the
    /// error for such a write, or nil if everything is stored by now.
    package func errorWhileUnstored() -> ControlError? {
        guard let stored, stored.lacksData else { return nil }
        storeChanges()
        guard stored.lacksData else { return nil }
        return ControlError(
            status: 503, error: "the latest change of this world cannot be stored in \(stored.file.path)",
            hint: "it is kept in memory, and is stored once that file is unlocked and its disk has space")
    }

    /// The same error as a response of the request's API, with the status that it gives to a database's failure.
    package func responseWhileUnstored(to request: APIRequest) -> HTTPResponse? {
        guard request.call.method != "GET", errorWhileUnstored() != nil else { return nil }
        return api(of: request).errorResponse("the world cannot be stored; see the mock's log", status: 500)
    }

    /// Removes the world from its file, and keeps later turns from storing it. If this throws, nothing has changed.
    package func removeFromFile() throws {
        guard let stored else { return }
        try stored.file.remove(stored.name)
        self.stored = nil
    }
}
