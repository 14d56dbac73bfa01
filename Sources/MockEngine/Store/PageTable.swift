/// A list of pages, in groups that are copied on write.
///
/// A stored world keeps a copy of its pages after each write. With groups, the next write copies only the groups that
/// it changes, and a comparison with that copy skips the others.
struct PageTable: RandomAccessCollection, Sendable {
    private static let groupSize = 64

    private var groups: [[Page]] = []
    private(set) var endIndex = 0
    var startIndex: Int { 0 }

    subscript(number: Int) -> Page {
        get { groups[number / Self.groupSize][number % Self.groupSize] }
        set { groups[number / Self.groupSize][number % Self.groupSize] = newValue }
    }

    mutating func append(_ page: Page) {
        if endIndex.isMultiple(of: Self.groupSize) { groups.append([]) }
        groups[groups.count - 1].append(page)
        endIndex += 1
    }

    mutating func truncate(to count: Int) {
        while endIndex > count {
            groups[groups.count - 1].removeLast()
            endIndex -= 1
            if endIndex.isMultiple(of: Self.groupSize) { groups.removeLast() }
        }
    }

    /// The numbers of the pages that do not share their memory with the same page of `other`.
    func unshared(with other: PageTable) -> [Int] {
        var numbers: [Int] = []
        for (index, group) in groups.enumerated() {
            let old = index < other.groups.count ? other.groups[index] : []
            guard group.address != old.address else { continue }
            for offset in group.indices
            where offset >= old.count || group[offset].bytes.address != old[offset].bytes.address {
                numbers.append(index * Self.groupSize + offset)
            }
        }
        return numbers
    }
}

extension Array {
    /// Copies of an array that share their memory have the same address.
    fileprivate var address: Int { withUnsafeBufferPointer { Int(bitPattern: $0.baseAddress) } }
}

/// A page stored without its longest run of zeros.
/// SQLite fills a page from both ends, and most pages of a test's world are nearly empty.
struct Page: Equatable {
    private typealias Block = SIMD8<UInt64>

    private(set) var bytes: [UInt8] = []
    /// The number of bytes before the omitted zeros.
    private(set) var head = 0

    init(bytes: [UInt8], head: Int) { (self.bytes, self.head) = (bytes, head) }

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
