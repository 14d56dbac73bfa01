/// The evidence for a quirk. The 2026 server was only read, not run. The results of all runs are in observed 2.
package enum QuirkEvidence: Hashable, Sendable {
    /// Read in the 2026 source. The 2024 server lacks the feature.
    case source
    /// Inferred from the 2026 source, for the reason that the string gives.
    case inferred(String)
    /// Read in the 2026 source. The 2024 server was run and behaves as the string says.
    case sourceUnlike2024(String)
    /// Reproduced on the 2024 server, and the 2026 source reads the same.
    case run
    /// Reproduced in part on the 2024 server; the string says which part.
    case partlyRun(String)
    /// Reproduced with the cron library that both versions use.
    case cronLibrary
    /// Reproduced with Flask-APScheduler.
    case flask

    package var summary: String {
        switch self {
        case .source: "Read in source (2026)."
        case .sourceUnlike2024(let detail): "Read in source (2026). The 2024 server differs: \(detail)."
        case .inferred(let reason): "Inferred from the source (2026): \(reason)."
        case .run: "Run (2024 server); read in source (2026)."
        case .partlyRun(let detail): "Run in part (2024 server: \(detail)); read in source (2026)."
        case .cronLibrary: "Run (robfig/cron 1.2.0, used by the 2024 and 2026 servers)."
        case .flask: "Run (Flask-APScheduler 1.13.1)."
        }
    }

    var oldestVersion: String {
        switch self {
        case .run, .partlyRun, .cronLibrary: "2024"
        case .source, .inferred, .sourceUnlike2024, .flask: "2026"
        }
    }
}
