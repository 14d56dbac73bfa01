/// The engine's tables in a state document.
extension StateTable {
    /// A job that has no row in this table is planned when the document is read.
    static let schedules = StateTable(
        name: "schedules", table: "schedules",
        columns: [
            count("source"), id("jobId"), column("dueAt", .instant, .null), count("sequence"),
            column("runAt", .instant, .null), column("attemptAt", .instant, .null), count("attempt"),
            count("version", .one), column("lastRun", .instant, .null), column("lastState", .int(0...2), .null),
            column("pendingState", .int(0...2), .null), column("inFlight", .bool, .no),
        ], order: "source, job_id")

    static let timers = StateTable(
        name: "timers", table: "timers",
        columns: [
            column("name", .text), count("subject", nil), column("dueAt", .instant), count("sequence"),
        ], order: "name, subject")
}
