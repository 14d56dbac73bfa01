extension StringProtocol {
    /// Replaces Unicode scalars in one pass.
    ///
    /// Escape with this, not with `replacing`, which compares whole characters and so misses a quote that is followed
    /// by a combining mark.
    package func replacingScalars(_ replacements: [Unicode.Scalar: String]) -> String {
        var result = ""
        for scalar in unicodeScalars {
            if let text = replacements[scalar] { result += text } else { result.unicodeScalars.append(scalar) }
        }
        return result
    }
}
