import ContractReport
import OpenAPIContract
import WireJSON

extension TextField {
    private static let usualLength = 1_000
    /// A higher `maxLength` is tried at this length, since gateways limit the size of a body.
    private static let maximumLength = 100_000

    func checkLongValue() async throws(Stop) {
        let texts = lengths.compactMap { Self.padded(short, to: $0) }.filter(allows)
        // `JobRule` and `StoredValues` try a job's data.
        guard !texts.isEmpty, name != "data" else { return }
        try await test.check("\(write.operationID) stores a long \(name) whole", write.operationID) {
            do {
                for text in texts {
                    if try await expectStored(text, mismatch: { loss(of: text, in: $0) }) != nil { return }
                }
            } catch var mismatch as Mismatch {
                mismatch.source = mismatch.source ?? test.recorder.last
                if (try? await expectStored(short)) != nil { throw mismatch }
                throw test.skipped(because: "the server does not store a short \(name) either")
            }
            throw test.skipped(because: "the server refuses a long \(name), which it may")
        }
    }

    private func loss(of sent: String, in value: JSON) -> Mismatch {
        let found = value.stringValue ?? ""
        return Mismatch(
            expected: "the \(sent.count) characters of \(name) that were sent",
            found: "\(found.count)\(sent.hasPrefix(found) ? "" : " other") characters")
    }

    /// The lengths to try until the server accepts one. A `maxLength` counts in any of the row's schemas.
    private var lengths: [Int] {
        let own = [
            FreeText.fields(of: write.operation?.contract)[name], write.reading?.contract.dataOutline?.fields[name],
        ]
        let outlines = own.compactMap(\.self) + test.requestSchemas(of: name, at: write.anyRow.path)
        let limit = outlines.compactMap { ($0.element ?? $0).maximumLength }.min() ?? Self.usualLength
        return limit > Self.usualLength ? [min(limit, Self.maximumLength), Self.usualLength] : [limit]
    }

    /// The text stays at the start, so that a row keeps the run's mark if the server cuts it.
    private static func padded(_ text: String, to length: Int) -> String? {
        let start = text + (text.contains("://") ? "/" : "-")
        return length > start.count ? start + String(repeating: "x", count: length - start.count) : nil
    }
}
