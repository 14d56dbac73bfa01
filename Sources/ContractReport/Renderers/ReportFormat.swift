/// How a report can be written.
package enum ReportFormat: String, Sendable, Hashable, CaseIterable {
    case text, junit, json, html, github

    /// Renders the report. For `github` this returns only the annotations; ``GitHubReport`` has the step summary.
    package func render(_ report: Report) -> String {
        switch self {
        case .text: TerminalReport(report).text
        case .junit: JUnitReport(report).text
        case .json: JSONReport(report).text
        case .html: HTMLReport(report).text
        case .github: GitHubReport(report).annotations
        }
    }

    package var contentType: String {
        switch self {
        case .text, .github: "text/plain; charset=utf-8"
        case .junit: "application/xml; charset=utf-8"
        case .json: "application/json"
        case .html: "text/html; charset=utf-8"
        }
    }
}
