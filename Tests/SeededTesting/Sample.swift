/// Shortens a test that is slow without optimisation. The debug build runs a fixed part of its cases and prints how
/// many, and the release build runs all. Only the test targets that Package.swift keeps in that build may use this.
package enum Sample {
    /// The number of cases to generate from a seed.
    package static func count(_ all: Int, oneIn share: Int, test: String = #function) -> Int {
        #if DEBUG
            let count = (all + share - 1) / share
            print("\(test): this debug build runs \(count) of \(all) cases. `make test-all` runs all of them.")
            return count
        #else
            return all
        #endif
    }

    /// The rows of a table to run, in their order. The seed chooses them.
    package static func rows<Row>(_ all: [Row], oneIn share: Int, seed: UInt64 = 1, test: String = #function) -> [Row] {
        var generator = SeededGenerator(seed: seed)
        let chosen = all.indices.shuffled(using: &generator).prefix(count(all.count, oneIn: share, test: test))
        return chosen.sorted().map { all[$0] }
    }
}
