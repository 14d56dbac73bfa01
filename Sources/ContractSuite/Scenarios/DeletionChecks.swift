import ContractReport
import Scheduler0Client
import WireJSON

/// Deletes a row and checks each consequence on its own, since the real server deviates in some of them.
struct DeletionChecks {
    private let row: RowID
    private let test: TestContext
    private let name: String
    private var kind: String { row.kind }

    init(_ row: RowID, _ test: TestContext) {
        self.row = row
        self.test = test
        name = String(row.collection.dropLast())
    }

    /// - Parameter afterReading: Checks what else the deletion removes.
    /// - Returns: Whether the server has accepted the deletion.
    @discardableResult
    func run(
        delete: () async throws(Scheduler0Error) -> Void,
        afterReading: () async throws(Stop) -> Void = { () throws(Stop) in }
    ) async throws(Stop) -> Bool {
        let before = try await test.check("\(row.collection) can be deleted", "delete\(kind)") {
            let before = try await list()
            try await delete()
            return before
        }
        guard let before else { return false }
        try await test.check("a deleted \(name) cannot be read", "get\(kind)") {
            let status = try await test.raw("GET", row.path).status
            guard status != 404 else { return }
            throw Mismatch(
                expected: "status 404", found: "\(status)", about: .status(404),
                formerFound: status < 300 ? "the call succeeded" : nil)
        }
        try await afterReading()
        try await test.check("a deleted \(name) cannot be deleted again", "delete\(kind)") {
            _ = try await test.refused(404, "", delete)
        }
        try await test.check("a deleted \(name) is not listed or counted", "list\(kind)s") {
            let after = try await list()
            // An archived credential has left the list already.
            if before.hasRow { try test.expectEqual(after.total, before.total &- 1, "a total of") }
            try test.expect(!after.hasRow, "\(row) not in the list")
        }
        try await test.check("deleting one \(name) leaves the others", "delete\(kind)") {
            let lost = try await before.others.subtracting(list().others)
            try test.expect(lost.isEmpty, "the other \(row.collection) in the list", found: "\(lost.sorted()) missing")
        }
        return true
    }

    /// `others` has the other rows of this run.
    private func list() async throws -> (total: Int64, hasRow: Bool, others: Set<Int64>) {
        let response = try await test.raw("GET", "/\(row.collection)?limit=100&orderBy=id&orderByDirection=DESC")
        let page = try test.expect(response, status: 200).data
        let rows = page[row.collection]?.arrayValue ?? []
        let own = rows.filter(RowGuard(recorder: test.recorder, timeout: test.options.timeout).isMarked).compactMap(
            CreatedRows.id)
        return (
            page["total"]?.intValue ?? 0, rows.contains { CreatedRows.id(of: $0) == row.id },
            Set(own).subtracting([row.id])
        )
    }
}
