import CivilTime
import ContractReport
import WireJSON

/// A column of SQLite that is not declared as text stores these as 7 and 1.5. Observed: observed 12 (T2).
extension TextField {
    static let numbers = ["007", "1.50"]

    func checkNumbers(isOfNewRow: Bool) async throws(Stop) {
        // A server may replace the row that has a name already, so a name must be one that no user has.
        let digits = name == "name" ? "\(test.recorder.wall().milliseconds)\(test.number(below: 100))" : nil
        let texts = (digits.map { ["00\($0)", "\($0).50"] } ?? Self.numbers).filter(allows)
        guard !texts.isEmpty, !short.contains("://") else { return }
        try await test.check(write.title(ofNumberIn: name), write.operationID) {
            if isOfNewRow, ["name", "description"].contains(name) { try await requireAnotherMark() }
            var isStored = false
            for text in texts {
                do {
                    let row = try await expectStored(text) { Mismatch(change: $0, of: text, in: name) }
                    isStored = isStored || row != nil
                } catch var mismatch as Mismatch {
                    mismatch.source = mismatch.source ?? test.recorder.last
                    if (try? await expectStored("n\(text)")) != nil { throw mismatch }
                    throw test.skipped(because: "the server does not store another short \(name) either")
                }
            }
            if !isStored { throw test.skipped(because: "the server refuses a number as \(name), which it may") }
        }
    }

    /// The suite could not delete a row that has lost the run's mark.
    private func requireAnotherMark() async throws {
        guard var row = try? await store(body())?.objectValue else {
            throw test.skippedForSetUp(Stop())
        }
        row[name] = .none
        guard RowGuard(recorder: test.recorder, timeout: test.options.timeout).isMarked(.object(row)) else {
            throw test.skipped(because: "only the \(name) shows that such a row is the suite's")
        }
    }
}

extension FreeText {
    func title(ofNumberIn field: String) -> String { "\(operationID) stores a number in \(field) as text" }

    /// - Parameter job: Was created with the first of the numbers.
    func checkData(ofJob job: JSON) async throws(Stop) {
        let (sent, found) = (TextField.numbers[0], job.field("data"))
        try await test.check(title(ofNumberIn: "data"), operationID) {
            if found == .string(sent) { return }
            guard Double(found.stringValue ?? found.text) == Double(sent) else {
                throw test.skipped(because: "the job has other data altogether, which other checks report")
            }
            throw Mismatch(change: found, of: sent, in: "data")
        }
    }
}

extension Mismatch {
    /// The expectation names no value, because a baseline must match it in the next run.
    fileprivate init(change found: JSON, of sent: String, in field: String) {
        self.init(
            expected: "the \(field) that was sent", found: "\(found.text) for \"\(sent)\"", about: .value(field))
    }
}
