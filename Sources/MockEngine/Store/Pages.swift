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

    private var pages: [Page] = []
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

    mutating func truncate(to count: Int) {
        byteCount = min(byteCount, count)
        pages.removeLast(pages.count - (byteCount + Self.size - 1) / Self.size)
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

/// A page stored without its longest run of zeros.
/// SQLite fills a page from both ends, and most pages of a test's world are nearly empty.
private struct Page: Equatable {
    private typealias Block = SIMD8<UInt64>

    private var bytes: [UInt8] = []
    /// The number of bytes before the omitted zeros.
    private var head = 0

    /// Creates a page of zeros.
    init() {}

    init(packing page: UnsafeRawBufferPointer) {
        var (start, end, zeros) = (0, 0, 0)
        while end < Pages.size {
            let isZero = page.loadUnaligned(fromByteOffset: end, as: Block.self) == .zero
            end += MemoryLayout<Block>.size
            if !isZero { start = end } else if end - start > zeros { (head, zeros) = (start, end - start) }
        }
        bytes.reserveCapacity(Pages.size - zeros)
        bytes += UnsafeRawBufferPointer(rebasing: page[..<head])
        bytes += UnsafeRawBufferPointer(rebasing: page[(head + zeros)...])
    }

    func unpack(into page: UnsafeMutableRawBufferPointer) {
        page.initializeMemory(as: UInt8.self, repeating: 0)
        bytes.withUnsafeBytes { bytes in
            page.copyMemory(from: .init(rebasing: bytes[..<head]))
            UnsafeMutableRawBufferPointer(rebasing: page[(page.count - bytes.count + head)...])
                .copyMemory(from: .init(rebasing: bytes[head...]))
        }
    }
}
