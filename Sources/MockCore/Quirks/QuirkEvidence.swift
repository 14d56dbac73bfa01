/// The evidence for a quirk. The results of all runs are in observed 2.
package enum QuirkEvidence: Hashable, Sendable {
    /// Seen on the 2026 server.
    case observed
    /// Seen on the 2026 server. The 2024 server behaves as the string says.
    case unlike2024(String)
    /// Read in the 2026 source, but the running server did not have it.
    case refuted
    /// Read in the 2026 source. The 2024 server lacks the feature.
    case source
    /// Inferred from the 2026 source, for the reason that the string gives.
    case inferred(String)
    /// Read in the 2026 source. The 2024 server was run and behaves as the string says.
    case sourceUnlike2024(String)
    /// Reproduced on the 2024 server, and the 2026 source reads the same.
    case runIn2024
    /// Seen on both servers.
    case run
    /// Seen on the 2026 server, and in part on the 2024 server; the string says which part.
    case partlyRun(String)
    /// Reproduced with the cron library that both versions use.
    case cronLibrary
    /// Reproduced with Flask-APScheduler.
    case flask

    package var summary: String {
        switch self {
        case .observed: "Run (2026 server)."
        case .unlike2024(let detail): "Run (2026 server). The 2024 server differs: \(detail)."
        case .refuted: "Run (2026 server): absent."
        case .source: "Read in source (2026)."
        case .sourceUnlike2024(let detail): "Read in source (2026). The 2024 server differs: \(detail)."
        case .inferred(let reason): "Inferred from the source (2026): \(reason)."
        case .run: "Run (2024 and 2026 servers)."
        case .runIn2024: "Run (2024 server); read in source (2026)."
        case .partlyRun(let detail): "Run (2026 server). Run in part (2024 server: \(detail))."
        case .cronLibrary: "Run (robfig/cron 1.2.0, used by the 2024 and 2026 servers)."
        case .flask: "Run (Flask-APScheduler 1.13.1)."
        }
    }

    /// The summary for a table that has said that a quirk was seen on the 2026 server.
    package var beyondUsual: String {
        switch self {
        case .observed: ""
        case .unlike2024(let detail): "The 2024 server differs: \(detail)."
        case .run: "Also run (2024)."
        case .partlyRun(let detail): "Also run in part (2024: \(detail))."
        default: summary
        }
    }

    var oldestVersion: String {
        switch self {
        case .run, .runIn2024, .partlyRun, .cronLibrary: "2024"
        case .observed, .unlike2024, .refuted, .source, .inferred, .sourceUnlike2024, .flask: "2026"
        }
    }
}
