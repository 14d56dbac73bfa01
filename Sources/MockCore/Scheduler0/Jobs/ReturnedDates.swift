import CivilTime

/// The dates of an account's jobs and runs. The default profile returns them in UTC, and the real server with an offset.
struct ReturnedDates {
    let request: Request

    /// So many rows with one date are compared, which keeps large batches fast.
    private static let maximumRows = 100

    func haveOffsetOnRealServer(_ instant: Instant) throws -> Bool {
        let sources = [
            (ListIndex.allJobs(by: "start_date"), "start_text FROM jobs WHERE account_id = ? AND start_date = ?"),
            (ListIndex.allJobs(by: "end_date"), "end_text FROM jobs WHERE account_id = ? AND end_date = ?"),
            (
                ListIndex.executions(by: "next_execution"),
                """
                next_text FROM executions JOIN jobs ON jobs.id = job_id
                WHERE executions.account_id = ? AND next_execution = ? AND unique_id IS NULL
                """
            ),
        ]
        for (index, rows) in sources {
            try index?.make(request)
            let texts = try request.db.all(
                "SELECT timezone, \(rows) LIMIT \(Self.maximumRows)", [request.accountID, instant]
            ) { $0[1] as String? ?? WrittenDate(instant, in: Zone(identifier: $0[0]) ?? .utc).text }
            if texts.contains(where: { !$0.hasSuffix("Z") }) { return true }
        }
        return false
    }
}
