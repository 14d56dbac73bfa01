import SeededTesting
import Testing

@testable import MockEngine

@Suite struct PageTableTests {
    /// A plain array gets the same changes, across the borders of the table's groups.
    @Test func onlyThePagesWrittenSinceACopyAreUnshared() {
        var chance = SeededGenerator(seed: 1)
        var (table, plain) = (PageTable(), [Page]())
        for step in 0..<200 {
            let copy = table
            var written = Set<Int>()
            if step % 10 == 9 {
                plain.removeLast(.random(in: 0...plain.count, using: &chance))
                table.truncate(to: plain.count)
            }
            for _ in 0..<Int.random(in: 0...100, using: &chance) {
                let page = Page(bytes: [UInt8(step)], head: 0)
                let number = min(plain.count, .random(in: 0...2 * plain.count, using: &chance))
                if number == plain.count {
                    table.append(page)
                    plain.append(page)
                } else {
                    (table[number], plain[number]) = (page, page)
                }
                written.insert(number)
            }
            #expect(Array(table) == plain)
            #expect(table.unshared(with: copy) == written.sorted())
        }
    }
}
