/// Names one test of a command by the world it uses: `checkout`, `default#3` (after the second reset), or `test-*#2`
/// (the second world whose name starts with `test-`).
package struct WorldSelector: Hashable, Sendable, CustomStringConvertible {
    private let pattern: String
    private let number: Int

    package init(_ text: String) {
        if let mark = text.lastIndex(of: "#"), let number = Int(text[mark...].dropFirst()), number > 0 {
            self.init(pattern: String(text[..<mark]), number: number)
        } else {
            self.init(pattern: text, number: 1)
        }
    }

    private init(pattern: String, number: Int) {
        self.pattern = pattern
        self.number = number
    }

    /// Returns a selector for each of `names`. A name that does not occur in `otherRun` is assumed to have a random
    /// ending, which is replaced by `*`.
    package static func all(_ names: [String], otherRun: [String]) -> [WorldSelector] {
        names.enumerated().map { index, name in
            var pattern = name
            if !otherRun.contains(name) {
                let common = otherRun.map { zip($0, name).prefix { $0.0 == $0.1 }.count }.max() ?? 0
                var prefix = name.prefix(common)
                while let last = prefix.last, last.isLetter || last.isNumber { prefix.removeLast() }
                pattern = "\(prefix)*"
            }
            return WorldSelector(pattern: pattern, number: names[...index].count { matches($0, pattern) })
        }
    }

    /// Returns the index of the selected world in `names`, which lists a run's worlds in the order of their first use.
    package func index(in names: [String]) -> Int? {
        names.indices.filter { Self.matches(names[$0], pattern) }.dropFirst(number - 1).first
    }

    private static func matches(_ name: String, _ pattern: String) -> Bool {
        pattern.hasSuffix("*") ? name.hasPrefix(pattern.dropLast()) : name == pattern
    }

    package var description: String { number == 1 && !pattern.contains("#") ? pattern : "\(pattern)#\(number)" }
}
