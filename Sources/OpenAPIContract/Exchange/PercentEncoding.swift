import HTTPSyntax

/// Percent-encoding for URLs and forms.
public enum PercentEncoding {
    /// Decodes escapes such as `%41`. An invalid escape (`%zz`) is left unchanged, so that later validation can reject
    /// it. Invalid UTF-8 becomes U+FFFD.
    ///
    /// - Parameter isForm: Decodes `+` as a space, as in a query or a form body.
    public static func decoded(_ text: some StringProtocol, isForm: Bool = false) -> String {
        text.percentDecoded(isForm: isForm)
    }

    /// Percent-encodes a string for use as one path segment.
    public static func segment(_ text: String) -> String { text.percentEncoded(uppercase: false) }
}
