import CivilTime
import ContractReport
import Scheduler0API
import Synchronization
import WireJSON

/// Updates a built-in field again, in the row in which a first update has changed it.
struct LaterUpdates {
    let first: SuccessfulUpdate
    let operationID: String
    let field: String

    private var test: TestContext { first.test }
    private var comparison: Comparison { Comparison(first.path, test)[field] }

    func check() async throws(Stop) {
        let old = first.before.field(field)
        guard !comparison.agree(old, first.after[field]) else { return }
        // A second update can only switch these back, which has checks of its own where it is possible.
        guard field != "status", first.after[field]?.boolValue == nil else { return }
        var body = first.undoing
        if old.isUnset, body[field]?.stringValue != nil { body[field] = .string(test.unique()) }
        let isChanged: Void? = try await test.check("a second \(operationID) changes \(field) again", operationID) {
            let stored = try await row(after: body).field(field)
            try test.expect(
                comparison.agree(stored, body[field]), "the \(field) of the second update",
                found: comparison.agree(stored, first.after[field]) ? "that of the first" : stored.text,
                about: .value(field))
        }
        guard isChanged != nil else { return }
        if field == "modifiedBy" { try await checkDate() }
        let collection = String(first.path.dropFirst().prefix { $0 != "/" })
        try await FreeText(test: test, operationID: operationID, collection: collection)
            .checkUpdate(of: field, at: first.path, like: first.body)
    }

    private func checkDate() async throws(Stop) {
        guard let date = first.after["dateModified"], !date.isUnset, let earlier = date.instant,
            earlier != first.before["dateModified"]?.instant
        else { return }
        try await test.check("a second \(operationID) changes dateModified again", operationID) {
            let stoppedClock = "the server's clock stands still"
            if test.recorder.state.withLock({ $0.hasStoppedClock }) { throw test.skipped(because: stoppedClock) }
            var body = first.body
            // A date may have whole seconds.
            for pause in [0, 10, 250, 250, 250, 250] {
                try await Task.sleep(for: .milliseconds(pause))
                // An ORM writes nothing unless a value changes.
                body["modifiedBy"] = .string(test.unique())
                if try await row(after: body)["dateModified"]?.instant != earlier { return }
            }
            let source = test.recorder.last
            guard let now = try await test.project("shows the server's time").dateCreated?.instant, now > earlier else {
                test.recorder.state.withLock { $0.hasStoppedClock = true }
                throw test.skipped(because: stoppedClock)
            }
            throw Mismatch(
                expected: "the dateModified of the second update", found: "that of the first",
                about: .value("dateModified"), source: source)
        }
    }

    private func row(after update: JSONObject) async throws -> JSON {
        guard let row = try await test.rowUnlessRefused(at: first.path, after: update) else {
            throw test.skipped(because: "the server refuses the second update")
        }
        return row
    }
}
