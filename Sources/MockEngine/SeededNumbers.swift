/// A SplitMix64 generator, which yields the same pseudo-random sequence for the same seed, purpose and number.
package struct SeededNumbers: RandomNumberGenerator {
    private var state: UInt64

    package init(seed: UInt64, purpose: String, _ number: Int64 = 0) {
        // Scrambling after every step keeps similar arguments from producing overlapping sequences.
        state = purpose.utf8.reduce(Self.scrambled(seed)) { Self.scrambled($0 ^ UInt64($1)) }
        state = Self.scrambled(state ^ UInt64(bitPattern: number))
    }

    package mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        return Self.scrambled(state)
    }

    /// Returns a number in `0..<1` that depends only on the arguments.
    package static func chance(seed: UInt64, purpose: String, _ number: Int64) -> Double {
        var numbers = SeededNumbers(seed: seed, purpose: purpose, number)
        return Double(numbers.next() >> 11) / 9_007_199_254_740_992
    }

    private static func scrambled(_ number: UInt64) -> UInt64 {
        var mixed = number &+ 0x9E37_79B9_7F4A_7C15
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}
