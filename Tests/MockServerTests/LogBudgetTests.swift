import SeededTesting
import Testing
import WireJSON

@testable import MockCore
@testable import MockServer

/// The logs of all worlds share one memory limit.
@Suite struct LogBudgetTests {
    private struct Row: LogRow {
        var id: Int64 = 0
        let bytes: Int
    }

    @Test func theLeastRecentlyWrittenLogsAreEvicted() {
        let budget = LogBudget(maximumRows: 20_000)
        let records = (0..<20).map { _ in BoundedLog<Row>(in: budget) }
        for record in records { for _ in 0..<3 { _ = record.append(Row(bytes: 10 << 20)) } }
        let left = records.map(\.all.count)
        #expect(left.last == 3)
        #expect(left.first == 0)
        #expect(left.reduce(0, +) * 10 <= 100)
        #expect(records[0].append(Row(bytes: 1)).id == 4)
    }

    @Test(arguments: [(1, "old entries are evicted"), (4, "a restart or a reset empties the log")])
    func aMissingRowIsExplained(_ id: Int64, _ reason: String) throws {
        let log = BoundedLog<Row>(in: LogBudget(maximumRows: 2))
        for _ in 0..<3 { _ = log.append(Row(bytes: 1)) }
        let error = try #require(throws: ControlError.self) {
            try log.row(ControlValues(["id": .int(id)]), kind: "delivery", path: "deliveries")
        }
        #expect(error.hint.hasPrefix(reason))
    }

    @Test(arguments: 1...20) func rowsInAnyOrderAreReadAndEvictedByID(_ seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let log = BoundedLog<Row>(in: LogBudget(maximumRows: 40))
        var expected: [Int64] = []
        for id in (Int64(1)...200).shuffled(using: &random) {
            _ = log.append(Row(bytes: 1), id: id)
            expected = (expected + [id]).sorted().suffix(40)
            if Int.random(in: 0..<25, using: &random) == 0 { #expect(log.all.map(\.id) == expected) }
        }
        #expect(log.page(since: 0, limit: 200, atLeast: 0) { _ in true }.rows.map(\.id) == expected)
    }

    @Test func aDeallocatedLogDoesNotCountTowardsTheBudget() {
        let budget = LogBudget(maximumRows: 20_000)
        let first = BoundedLog<Row>(in: budget)
        _ = first.append(Row(bytes: 1 << 20))
        for _ in 0..<100 { _ = BoundedLog<Row>(in: budget).append(Row(bytes: 30 << 20)) }
        #expect(first.all.count == 1)
    }
}
