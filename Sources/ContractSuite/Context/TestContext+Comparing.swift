import ContractReport
import Scheduler0Client
import WireJSON

/// The checks that something is as it was, or the same twice.
extension TestContext {
    /// The `data` of the latest response.
    var lastData: JSON { recorder.last?.json?["data"] ?? .null }

    /// Expects `found` to be the same row as `row`. The check goes on after a mismatch.
    func compare(
        _ found: JSON, _ row: JSON, by comparison: Comparison, _ expected: String, _ source: Recorder.Recorded?,
        except ignored: [String] = []
    ) {
        let changed = comparison.changedFields(from: row, to: found).filter { !ignored.contains($0) }
        let names = changed.joined(separator: ", ")
        for field in changed {
            note(
                Mismatch(
                    expected: "\(expected) (\(field))", found: "that \(names) changed", about: .value(names),
                    source: source, formerExpected: expected))
        }
    }

    /// Like `compare`, for two readings of the row at `path`.
    func compare(
        _ found: JSON, _ row: JSON, at path: String, _ expected: String, _ source: Recorder.Recorded?,
        except ignored: [String] = []
    ) async throws {
        let comparison = Comparison(path, self)
        func values(_ row: JSON) -> CustomValues {
            comparison.customValues(
                in: .object(JSONObject((row.objectValue ?? [:]).filter { !ignored.contains($0.key) })))
        }
        try await watchCustomValues(from: values(row), to: values(found)) {
            values(try expect(await raw("GET", path), status: 200).data)
        }
        compare(found, row, by: comparison, expected, source, except: ignored)
    }

    /// Expects two requests to return the same `data`, or the same value in one of its fields.
    func expectSame<Value: Equatable>(
        _ what: String, by comparison: Comparison, field: String? = nil, _ first: () async throws -> Value,
        and second: () async throws -> Value
    ) async throws {
        let (expected, old) = (try await first(), lastData)
        let (found, new) = (try await second(), lastData)
        guard comparison.changedFields(from: old, to: new).contains(where: { $0 == field ?? $0 }) else { return }
        try expectEqual(found, expected, what)
    }

    /// Expects another account's requests to have left `path` as it was. What goes on changing without them is no leak.
    ///
    /// - Parameter writeMore: Has that account add more of the same. A custom value is then a leak only if it follows.
    func expectUntouched(
        _ path: String, as caller: RawCaller? = nil, since before: JSON, _ expected: String, former: String,
        writeMore: (() async throws -> Void)? = nil
    ) async throws {
        func read() async throws -> JSON { try expect(await raw("GET", path, as: caller), status: 200).content }
        var comparison = Comparison(path, self)
        let after = try await read()
        if after == before { return }
        let values = comparison.customValues
        try await watchCustomValues(from: values(before), to: values(after), mayLag: true) { values(try await read()) }
        if let writeMore, !comparison.changes(from: before, to: after).isEmpty {
            comparison.ignoredNames = try await slowlyChangingNames(
                from: values(before), to: values(after), write: writeMore
            ) { values(try await read()) }
        }
        let changed = comparison.changes(from: before, to: after)
        if changed.isEmpty { return }
        // A date may have whole seconds.
        try await Task.sleep(for: .seconds(1))
        let later = comparison.isCustom ? [] : try await comparison.changes(from: after, to: read())
        let isLeak = !Set(changed).isSubset(of: later)
        throw Mismatch(
            expected: isLeak ? expected : "no change between two reads",
            found: "that \(changed.joined(separator: ", ")) changed", about: isLeak ? .ownRows : .otherRule,
            formerExpected: former)
    }
}
