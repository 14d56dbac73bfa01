import CivilTime
import ContractSuite
import Testing

/// When a restarted node is quiet. Times are seconds since the watch began.
@Suite struct NodeActivityTests {
    struct Row: Sendable, CustomStringConvertible {
        let description: String
        var newestRow: Int64 = -3_600
        let quietAt: Int64?
        /// The times with which job 1 is listed at a second.
        var listed: @Sendable (Int64) -> [Int64] = { _ in [] }
    }

    static let rows = [
        Row(description: "no jobs", quietAt: 31),
        Row(description: "a new row", newestRow: -5, quietAt: 55),
        Row(description: "a job leaves the queue", quietAt: 43) { $0 < 12 ? [12] : [] },
        Row(description: "a job is due within the cure", quietAt: 122) { $0 < 91 ? [91] : [] },
        Row(description: "a job is due after the cure", quietAt: 31) { _ in [92] },
        Row(description: "a job recurs", quietAt: 31) { [$0 / 5 * 5 + 5] },
        Row(description: "a job comes back after its call", quietAt: 45) { $0 < 40 ? [40] : $0 < 45 ? [] : [100] },
        Row(description: "a job is listed twice", quietAt: 51) { now in [10, 20].filter { $0 > now } },
        Row(description: "a job is moved to an earlier time", quietAt: 51) { $0 < 5 ? [900] : $0 < 20 ? [20] : [] },
        Row(description: "a job stays overdue", quietAt: 31) { _ in [-100] },
    ]

    @Test(arguments: rows) func theNodeIsQuietAfterEveryWindow(_ row: Row) {
        var activity = NodeActivity()
        let quietAt = (0...Int64(200)).first { second in
            activity.note(row.listed(second).map { (1, Instant(seconds: $0)) }, at: Instant(seconds: second))
            return activity.obstacle(newestRow: Instant(seconds: row.newestRow), at: Instant(seconds: second)) == nil
        }
        #expect(quietAt == row.quietAt)
    }

    @Test func aRecurringJobExcusesNoOther() {
        var activity = NodeActivity()
        activity.note([(1, Instant(seconds: 5)), (2, Instant(seconds: 20))], at: .epoch)
        activity.note([(1, Instant(seconds: 45))], at: Instant(seconds: 40))
        #expect(activity.obstacle(newestRow: nil, at: Instant(seconds: 40)) == .job(2, dueAt: Instant(seconds: 20)))
    }
}
