/// A pattern for the full name of a check, in which `*` matches any text.
package struct TitlePattern {
    private let parts: [Substring]

    package init(_ pattern: String) { parts = pattern.split(separator: "*", omittingEmptySubsequences: false) }

    /// Returns the text that each `*` matches, or nil if the name does not fit.
    package func wildcards(in name: String) -> [Substring]? {
        guard parts.count > 1, let first = parts.first, let last = parts.last else {
            return parts == [name[...]] ? [] : nil
        }
        guard name.hasPrefix(first), name.dropFirst(first.count).hasSuffix(last) else { return nil }
        var rest = name.dropFirst(first.count).dropLast(last.count)
        var matches: [Substring] = []
        for part in parts.dropFirst().dropLast() {
            guard let range = rest.firstRange(of: part) else { return nil }
            matches.append(rest[..<range.lowerBound])
            rest = rest[range.upperBound...]
        }
        return matches + [rest]
    }

    /// Returns the name in which each `*` is replaced by the next of `wildcards`.
    package func filled(with wildcards: [Substring]) -> String {
        zip([""] + wildcards, parts).map { "\($0)\($1)" }.joined()
    }
}
