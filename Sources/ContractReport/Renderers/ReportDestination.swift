/// A parsed value of `--report`, such as `junit=results.xml`, `json=-` for standard output, or `github`.
package struct ReportDestination: Sendable, Hashable {
    /// An invalid value, with a message for the user.
    package struct Fault: Error, Hashable, CustomStringConvertible {
        package let description: String
    }

    package let format: ReportFormat
    /// Nil for `github`, which goes to standard output and `$GITHUB_STEP_SUMMARY`, and for `-`, standard output.
    package let path: String?

    package init(parsing text: String) throws(Fault) {
        let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        let forms = "junit=FILE, json=FILE, html=FILE, text=FILE or github"
        guard let format = ReportFormat(rawValue: parts[0]) else {
            throw Fault(description: "'\(text)' is not a report format: use \(forms)")
        }
        self.format = format
        if format == .github {
            guard parts.count == 1 else {
                throw Fault(description: "'\(text)': github takes no file; it uses $GITHUB_STEP_SUMMARY")
            }
            path = nil
        } else {
            guard parts.count == 2, !parts[1].isEmpty else {
                throw Fault(description: "'\(text)' names no file: write \(format.rawValue)=FILE, or - for FILE")
            }
            path = parts[1] == "-" ? nil : parts[1]
        }
    }
}
