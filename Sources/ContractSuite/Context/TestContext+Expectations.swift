import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

extension TestContext {
    /// Throws a ``Mismatch`` unless the condition is true.
    func expect(
        _ isSo: Bool, _ expected: String, found: @autoclosure () -> Any? = nil,
        about subject: Finding.Expectation.Subject = .other
    ) throws(Mismatch) {
        guard !isSo else { return }
        throw Mismatch(
            expected: expected, found: found().map(ValueText.of) ?? "the opposite", about: subject)
    }

    /// - Parameter subject: By default the value that `what` names.
    func expectEqual<Value: Equatable>(
        _ found: Value, _ expected: Value, _ what: String, about subject: Finding.Expectation.Subject? = nil
    ) throws(Mismatch) {
        guard found != expected else { return }
        if let instant = (found as? Timestamp)?.instant, instant == (expected as? Timestamp)?.instant { return }
        let name = expected is String && what.allSatisfy(\.isLetter) ? what : ""
        throw Mismatch(
            expected: "\(what) \(ValueText.of(expected, named: name))", found: ValueText.of(found, named: name),
            about: subject ?? .value(String(what.prefix { $0 != ":" })),
            formerExpected: "\(what) \(ValueText.former(expected))".replacing(author, with: Recorder.anyAuthor),
            formerFound: ValueText.former(found))
    }

    /// Compares one field of a row. The check goes on after a mismatch, so that a baseline that accepts it hides no
    /// other field.
    func expectField<Value: Equatable>(_ found: Value, _ expected: Value, _ name: String) {
        do { try expectEqual(found, expected, name) } catch { note(error) }
    }

    func note(_ mismatch: Mismatch) {
        var mismatch = mismatch
        mismatch.source = mismatch.source ?? recorder.last
        recorder.state.withLock { [mismatch] in $0.seen.changedFields.append(mismatch) }
    }

    /// Whether two dates can be readings of a server's clock during one request or task.
    func areClose(_ first: Instant?, _ second: Instant?) -> Bool {
        guard let first, let second else { return false }
        return abs((first - second).milliseconds) <= 2_000
    }

    /// Warns if a message does not contain `word`. The document promises statuses, and not the wording of messages.
    func expectWording(_ message: String, _ word: String, source: Recorder.Recorded? = nil) {
        guard !word.isEmpty, !message.localizedLowercaseContains(word) else { return }
        let source = source ?? recorder.last
        let finding = Finding(
            severity: .warning, operationID: source?.operationID, exchange: source?.exchange,
            expectation: .init(expected: "a message about \"\(word)\"", found: ValueText.of(message), about: .message))
        recorder.state.withLock { $0.seen.warnings.append(finding) }
    }

    func require<Value>(_ value: Value?, _ expected: String) throws(Mismatch) -> Value {
        guard let value else { throw Mismatch(expected: expected, found: "none") }
        return value
    }

    /// Expects `call` to get an error response with `status`, and warns if its message lacks `word`.
    @discardableResult
    func refused<Value>(
        _ status: Int, _ word: String = "", _ call: () async throws(Scheduler0Error) -> Value
    ) async throws -> Scheduler0Error.Refusal {
        do throws(Scheduler0Error) {
            _ = try await call()
        } catch {
            if case .undecodable(let found, _, _) = error {
                try expectEqual(found, status, "status", about: .status(status))
            }
            guard case .refused(let refusal) = error else { throw error }
            try expectEqual(refusal.status, status, "status", about: .status(status))
            expectWording(refusal.message, word)
            return refusal
        }
        throw Mismatch(
            expected: "status \(status)", found: "\(recorder.last?.exchange.status ?? 200)", about: .status(status),
            formerFound: "the call succeeded")
    }
}

extension String {
    func localizedLowercaseContains(_ part: String) -> Bool { lowercased().contains(part.lowercased()) }
}
