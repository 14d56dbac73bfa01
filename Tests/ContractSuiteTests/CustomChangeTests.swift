import ContractSuite
import Testing
import WireJSON

/// What an update may do to a custom value that it does not name.
@Suite struct CustomChangeTests {
    private static let rows: [(old: JSON, new: JSON, settable: CustomChange.Verdict, others: CustomChange.Verdict)] = [
        (1, 2, .mustGrowAgain, .allowed),
        (.null, 1, .mustGrowAgain, .allowed),
        (-1, 0, .mustGrowAgain, .allowed),
        ("2026-01-01T09:00:00Z", "2026-01-01T09:00:01Z", .mustGrowAgain, .allowed),
        ("0001-01-01T00:00:00Z", "2026-01-01T09:00:00Z", .mustGrowAgain, .allowed),
        ("2026-01-01T09:00:00Z", "2026-01-01T09:30:00+01:00", .lost, .allowed),
        (2, 1, .lost, .allowed),
        ("ada", "bob", .lost, .allowed),
        ("ada", 1, .lost, .allowed),
        (.null, "bob", .lost, .allowed),
        (["a", "b"], ["a"], .lost, .allowed),
        ("ada", "", .lost, .mustReturn),
        ("ada", .null, .lost, .mustReturn),
        (1, 0, .lost, .mustReturn),
        (true, false, .lost, .mustReturn),
        (["a"], [], .lost, .mustReturn),
        ("2026-01-01T09:00:00Z", "0001-01-01T00:00:00Z", .lost, .mustReturn),
    ]

    @Test(arguments: rows.indices) func aValueMayGrowOrChangeButNotBecomeEmpty(index: Int) {
        let row = Self.rows[index]
        func verdict(_ access: CustomChange.Access, mayBeDerived: Bool) -> CustomChange.Verdict {
            CustomChange(fields: ["extra"], old: row.old, new: row.new, access: access)
                .verdict(mayBeDerived: mayBeDerived)
        }
        for mayBeDerived in [false, true] {
            #expect(verdict(.settable, mayBeDerived: mayBeDerived) == row.settable)
            #expect(verdict(.readOnly, mayBeDerived: mayBeDerived) == row.others)
            #expect(verdict(.unlisted, mayBeDerived: mayBeDerived) == (mayBeDerived ? .allowed : row.others))
        }
    }
}
