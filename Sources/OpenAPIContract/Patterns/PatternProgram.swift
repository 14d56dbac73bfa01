import WireJSON

/// A regular expression that is compiled to NFA instructions for `PatternMatcher`.
struct PatternProgram: Sendable {
    enum Instruction: Sendable {
        /// Consumes this scalar.
        case scalar(UInt32)
        /// Consumes any scalar in `sets[index]`.
        case set(Int)
        /// Continues at both instructions.
        case split(Int, Int)
        case jump(Int)
        case start
        case end
        case wordBoundary(isNegated: Bool)
        /// A lookaround, whose body follows this instruction. If the assertion holds, matching continues at `next`.
        case look(isBehind: Bool, isNegated: Bool, next: Int)
        case match
    }

    private(set) var instructions: [Instruction] = []
    private(set) var sets: [ScalarSet] = []
    /// Whether a match can only begin at the start of the text, so that one try is enough.
    let isAnchored: Bool

    private var emittedCount = 0

    /// The limit on a program's size. A short pattern such as `(a{1000}){1000}` or `((){1000}){1000}` can exceed it.
    private static let maximumSize = 20_000

    init(_ tree: PatternNode) throws(PatternError) {
        isAnchored = Self.startsAtStart(tree)
        try emit(tree, isBackward: false)
        instructions.append(.match)
    }

    private static func startsAtStart(_ tree: PatternNode) -> Bool {
        switch tree {
        case .start: true
        case .sequence(let parts): parts.first.map(startsAtStart) ?? false
        case .choice(let branches): branches.allSatisfy(startsAtStart)
        case .empty, .scalars, .repeated, .end, .wordBoundary, .look: false
        }
    }

    /// Appends the instructions for `tree`. `isBackward` is true inside a lookbehind, which matches from right to left.
    private mutating func emit(_ tree: PatternNode, isBackward: Bool) throws(PatternError) {
        if CallStack.isLow {
            return try CallStack.extended { () throws(PatternError) in try emit(tree, isBackward: isBackward) }
        }
        emittedCount += 1
        guard emittedCount < Self.maximumSize else {
            throw PatternError(reason: .unsupported("an expression of this size"), offset: 0)
        }
        switch tree {
        case .empty: break
        case .scalars(let set):
            if let scalar = set.onlyScalar {
                instructions.append(.scalar(scalar))
            } else {
                instructions.append(.set(sets.count))
                sets.append(set)
            }
        case .sequence(let parts):
            for part in isBackward ? parts.reversed() : parts { try emit(part, isBackward: isBackward) }
        case .choice(let branches): try emitChoice(branches, isBackward: isBackward)
        case .repeated(let part, let minimum, let maximum):
            try emitRepetition(of: part, minimum: minimum, maximum: maximum, isBackward: isBackward)
        case .start: instructions.append(.start)
        case .end: instructions.append(.end)
        case .wordBoundary(let isNegated): instructions.append(.wordBoundary(isNegated: isNegated))
        case .look(let content, let isBehind, let isNegated):
            let place = instructions.count
            instructions.append(.jump(0))
            try emit(content, isBackward: isBehind)
            instructions.append(.match)
            instructions[place] = .look(isBehind: isBehind, isNegated: isNegated, next: instructions.count)
        }
    }

    private mutating func emitChoice(_ branches: [PatternNode], isBackward: Bool) throws(PatternError) {
        var ends: [Int] = []
        for (index, branch) in branches.enumerated() {
            guard index < branches.count - 1 else {
                try emit(branch, isBackward: isBackward)
                break
            }
            let split = instructions.count
            instructions.append(.jump(0))
            try emit(branch, isBackward: isBackward)
            ends.append(instructions.count)
            instructions.append(.jump(0))
            instructions[split] = .split(split + 1, instructions.count)
        }
        for end in ends { instructions[end] = .jump(instructions.count) }
    }

    private mutating func emitRepetition(
        of part: PatternNode, minimum: Int, maximum: Int?, isBackward: Bool
    ) throws(PatternError) {
        for _ in 0..<minimum { try emit(part, isBackward: isBackward) }
        guard let maximum else {
            let split = instructions.count
            instructions.append(.jump(0))
            try emit(part, isBackward: isBackward)
            instructions.append(.jump(split))
            instructions[split] = .split(split + 1, instructions.count)
            return
        }
        var splits: [Int] = []
        for _ in 0..<(maximum - minimum) {
            splits.append(instructions.count)
            instructions.append(.jump(0))
            try emit(part, isBackward: isBackward)
        }
        for split in splits { instructions[split] = .split(split + 1, instructions.count) }
    }
}
