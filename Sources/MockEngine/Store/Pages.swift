/// The bytes of an in-memory database, as a value whose pages are copied on write.
///
/// Creating, resetting, snapshotting or exporting a world therefore copies no data, and a world uses memory only for
/// the pages that it has written.
struct Pages: Sendable {
    /// The page size in bytes. A request changes about thirty pages and each is journalled whole, so small pages are
    /// cheaper. At half this size, however, SQLite scans its whole cache at nearly every commit.
    static let size = 2048

    /// A version token that is compared by identity. It is replaced when the data that it stands for changes.
    final class Stamp: Sendable {}

    private var pages = PageTable()
    private(set) var byteCount = 0
    /// Copies with the same stamp have the same rows. Each commit writes the header, which replaces the stamp.
    private(set) var contents = Stamp()
    /// Copies with the same stamp have the same tables, indexes and triggers.
    private(set) var definitions = Stamp()

    /// Bytes beyond the end of the file read as zeros.
    func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) {
        Self.eachPage(of: offset..<offset + bytes.count) { number, inPage, inBytes, room in
            let page = number < pages.count ? pages[number] : Page()
            let target = UnsafeMutableRawBufferPointer(rebasing: bytes[inBytes])
            if inPage.count == Self.size { return page.unpack(into: target) }
            page.unpack(into: room)
            target.copyMemory(from: .init(rebasing: room[inPage]))
        }
    }

    mutating func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) {
        let cookie = offset < Header.size ? self[Header.schemaCookie] : nil
        Self.eachPage(of: offset..<offset + bytes.count) { number, inPage, inBytes, room in
            while pages.count <= number { pages.append(Page()) }
            let source = UnsafeRawBufferPointer(rebasing: bytes[inBytes])
            if inPage.count == Self.size {
                pages[number] = Page(packing: source)
                return
            }
            pages[number].unpack(into: room)
            UnsafeMutableRawBufferPointer(rebasing: room[inPage]).copyMemory(from: source)
            pages[number] = Page(packing: UnsafeRawBufferPointer(room))
        }
        byteCount = max(byteCount, offset + bytes.count)
        guard let cookie else { return }
        contents = Stamp()
        if cookie != self[Header.schemaCookie] { definitions = Stamp() }
    }

    /// Uses the other's memory for each page that is equal in both.
    mutating func shareEqualPages(with other: Pages) {
        for (number, page) in zip(pages.indices, other.pages) where pages[number] == page { pages[number] = page }
    }

    /// An estimate of the memory that is not shared with `other`.
    func memory(beside other: Pages?) -> Int {
        let own = pages.unshared(with: other?.pages ?? PageTable())
        return own.reduce(pages.count * MemoryLayout<Page>.stride) { $0 + pages[$1].bytes.count + 48 }
    }

    /// Call this only if both have the same tables, indexes and triggers, in the same pages.
    mutating func shareDefinitions(with other: Pages) { definitions = other.definitions }

    mutating func truncate(to count: Int) {
        byteCount = min(byteCount, count)
        pages.truncate(to: (byteCount + Self.size - 1) / Self.size)
    }

    /// Calls `body` for each page that `bytes` overlaps. It passes the page number, the overlap as a range of the page
    /// and as a range of the caller's buffer, and a scratch buffer of one page.
    private static func eachPage(
        of bytes: Range<Int>, _ body: (Int, Range<Int>, Range<Int>, UnsafeMutableRawBufferPointer) -> Void
    ) {
        withUnsafeTemporaryAllocation(byteCount: size, alignment: 8) { room in
            var done = 0
            while done < bytes.count {
                let (number, start) = (bytes.lowerBound + done).quotientAndRemainder(dividingBy: size)
                let count = min(size - start, bytes.count - done)
                body(number, start..<start + count, done..<done + count, room)
                done += count
            }
        }
    }

    // MARK: The header

    /// Byte offsets in the header of SQLite's file format.
    private enum Header {
        static let size = 100
        /// The two bytes here are both 2 for a file with a write-ahead log, and 1 otherwise.
        static let logVersions = 18
        static let changeCounter = 24
        static let schemaCookie = 40
    }

    /// SQLite reads this counter to detect that another connection has written to the file.
    var changeCounter: UInt32 {
        get { self[Header.changeCounter] }
        set { withUnsafeBytes(of: newValue.bigEndian) { write($0, at: Header.changeCounter) } }
    }

    /// Clears the write-ahead log mode that a copy of a file inherits, because an in-memory database has no log.
    mutating func forgetLog() {
        [UInt8](repeating: 1, count: 2).withUnsafeBytes { write($0, at: Header.logVersions) }
        changeCounter &+= 1
    }

    private subscript(offset: Int) -> UInt32 {
        var number: UInt32 = 0
        withUnsafeMutableBytes(of: &number) { read(into: $0, at: offset) }
        return UInt32(bigEndian: number)
    }
}

extension Pages {
    /// A page as the ``WorldsFile`` has it.
    struct Packed: Sendable {
        let number: Int
        let head: Int
        let bytes: [UInt8]
    }

    /// Returns nil unless these are all the pages of a database, in order.
    init?(_ packed: [Packed]) {
        let isWhole = packed.enumerated().allSatisfy { number, page in
            page.number == number && page.bytes.count <= Self.size && (0...page.bytes.count).contains(page.head)
        }
        guard isWhole, !packed.isEmpty else { return nil }
        self.init(byteCount: packed.count * Self.size)
        for page in packed { pages.append(Page(bytes: page.bytes, head: page.head)) }
    }

    /// The pages that differ from those of `earlier`. A read can raise the change counter, so that does not count.
    func changed(since earlier: Pages?) -> [Packed] {
        guard earlier?.contents !== contents else { return [] }
        var earlier = earlier
        earlier?.changeCounter = changeCounter
        let old = earlier?.pages ?? PageTable()
        return pages.unshared(with: old).filter { $0 >= old.count || pages[$0] != old[$0] }.map {
            Packed(number: $0, head: pages[$0].head, bytes: pages[$0].bytes)
        }
    }
}
