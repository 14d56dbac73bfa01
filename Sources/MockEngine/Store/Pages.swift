/// The bytes of a database in memory, as a value: a copy shares each page until one of the two writes to it.
///
/// So a new world, a reset, a snapshot and the view that a state document is read from copy no contents, and a world takes
/// the room of the pages that it has written.
struct Pages: Sendable {
    /// In bytes. A request touches some thirty pages, each of which is kept whole in case it is undone: small ones are
    /// cheaper. With half of this, though, SQLite goes through its whole cache at nearly every commit.
    static let size = 2048

    /// Says by its identity that something is as it was.
    final class Stamp: Sendable {}

    private var pages: [Page] = []
    private(set) var byteCount = 0
    /// The same for those that hold the same rows: each commit writes the header.
    private(set) var contents = Stamp()
    /// The same for those that have the same tables, indexes and triggers.
    private(set) var definitions = Stamp()

    /// What lies beyond the end reads as zeros.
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
            if inPage.count == Self.size { return pages[number] = Page(packing: source) }
            pages[number].unpack(into: room)
            UnsafeMutableRawBufferPointer(rebasing: room[inPage]).copyMemory(from: source)
            pages[number] = Page(packing: UnsafeRawBufferPointer(room))
        }
        byteCount = max(byteCount, offset + bytes.count)
        guard let cookie else { return }
        contents = Stamp()
        if cookie != self[Header.schemaCookie] { definitions = Stamp() }
    }

    mutating func truncate(to count: Int) {
        byteCount = min(byteCount, count)
        pages.removeLast(pages.count - (byteCount + Self.size - 1) / Self.size)
    }

    /// For each page that has some of `bytes`: its number, where they are in it, which of them these are, and room for it.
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

    /// Offsets in bytes, as SQLite's file format has them.
    private enum Header {
        static let size = 100
        /// Two bytes: both 2 for a file with a write-ahead log, else 1.
        static let logVersions = 18
        static let changeCounter = 24
        static let schemaCookie = 40
    }

    /// What a connection looks at to learn whether somebody else has written since it last read.
    var changeCounter: UInt32 {
        get { self[Header.changeCounter] }
        set { withUnsafeBytes(of: newValue.bigEndian) { write($0, at: Header.changeCounter) } }
    }

    /// A copy of a data file says that it has a log beside it, which none in memory can have.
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

/// A page less its longest run of zeros. SQLite fills a page from both ends, and those of a test's world are hardly filled.
private struct Page {
    private typealias Block = SIMD8<UInt64>

    private var bytes: [UInt8] = []
    /// How many of the bytes stand before the zeros.
    private var head = 0

    /// Nothing but zeros.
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
