import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

extension TestContext {
    /// Throws a ``Mismatch`` unless the condition is true.
    func expect(
        _ isSo: Bool, _ expected: String, found: @autoclosure () -> Any? = nil,
        about subject: Finding.Expectation.Subject = .other
    ) throws(Mismatch) {
        guard !isSo else { return }
        throw Mismatch(
            expected: expected, found: found().map { Self.shortened(Self.words($0)) } ?? "not so", about: subject)
    }

    /// - Parameter subject: By default the value that `what` names.
    func expectEqual<Value: Equatable>(
        _ found: Value, _ expected: Value, _ what: String, about subject: Finding.Expectation.Subject? = nil
    ) throws(Mismatch) {
        guard found != expected else { return }
        throw Mismatch(
            expected: "\(what) \(Self.shortened(Self.words(expected)))", found: Self.shortened(Self.words(found)),
            about: subject ?? .value(String(what.prefix { $0 != ":" })))
    }

    func require<Value>(_ value: Value?, _ expected: String) throws(Mismatch) -> Value {
        guard let value else { throw Mismatch(expected: expected, found: "none") }
        return value
    }

    /// Expects `call` to get an error response with `status` and a message that contains `word`.
    @discardableResult
    func refused<Value>(
        _ status: Int, _ word: String = "", _ call: () async throws(Scheduler0Error) -> Value
    ) async throws -> Scheduler0Error.Refusal {
        do throws(Scheduler0Error) {
            _ = try await call()
        } catch {
            guard case .refused(let refusal) = error else { throw error }
            try expectEqual(refusal.status, status, "status", about: .status(status))
            guard word.isEmpty || refusal.message.localizedLowercaseContains(word) else {
                throw Mismatch(
                    expected: "a message about \"\(word)\"", found: Self.shortened(refusal.message), about: .message)
            }
            return refusal
        }
        throw Mismatch(expected: "status \(status)", found: "the call succeeded", about: .status(status))
    }

    /// Describes a value without the `Optional(…)` wrapper.
    private static func words(_ value: Any) -> String {
        let mirror = Mirror(reflecting: value)
        guard mirror.displayStyle == .optional else { return "\(value)" }
        return mirror.children.first.map { "\($0.value)" } ?? "none"
    }

    private static func shortened(_ text: String) -> String {
        text.count > 300 ? "\(text.prefix(300))…" : text
    }
}

extension String {
    func localizedLowercaseContains(_ part: String) -> Bool { lowercased().contains(part.lowercased()) }
}
