import BodyCoding
import ContractReport
import HTTPSyntax
import Scheduler0Client
import WireJSON

/// Reads a list with `Accept-Encoding: gzip`, which the Python and Go SDKs send. A server need not compress.
struct CompressedList {
    let collection: String
    let operationID: String
    let test: TestContext

    private static let expected = "the same list with Accept-Encoding: gzip"
    private static let limitBytes = 64 << 20

    private var path: String {
        "/\(collection)?limit=\(test.recorder.pageSizes(of: collection).large)&offset=0&orderBy=id&orderByDirection=DESC"
    }

    /// Call this while the list is long, because servers leave short responses uncompressed.
    func check() async throws(Stop) {
        try await test.check("/\(collection) has the same content with gzip", operationID) {
            let comparison = Comparison(path, test)
            try await test.despiteOtherRuns {
                let before = try await plain()
                let response = try await compressed()
                if response.status == 200, comparison.agree(response.data, before) { return }
                guard try await comparison.agree(plain(), before) else {
                    throw test.skipped(because: "the list changes between two reads")
                }
                // Two nodes that take turns give the plain reads the same custom values, and this one others.
                let values = comparison.customValues
                if response.status == 200 {
                    try await test.watchCustomValues(from: values(before), to: values(response.data)) {
                        values(try await plain())
                    }
                    if comparison.agree(response.data, before) { return }
                }
                let found = response.status == 200 ? "another content" : "status \(response.status)"
                throw Mismatch(expected: Self.expected, found: found, source: response.source)
            }
        }
    }

    private func plain() async throws -> JSON {
        let response = try await test.raw("GET", path)
        guard response.status == 200, response.isFromAPI else { throw test.skipped(because: SkipReason.notAccepted) }
        return response.data
    }

    /// The decoded response is validated like any other.
    private func compressed() async throws -> RawResponse {
        var request = test.rawRequest("GET", path, [], nil)
        request.headers.append(HeaderField("Accept-Encoding", "gzip"))
        var (response, exchange, _) = try await test.recorder.send(request, test.options.timeout, isRecorded: true)
        do throws(Mismatch) { response.body = try Self.decodedBody(of: response) } catch {
            var mismatch = error
            // No secret can be masked in compressed bytes.
            exchange.responseBody = .unread(reason: "compressed")
            mismatch.source = Recorder.Recorded(exchange: exchange, operationID: operationID)
            throw mismatch
        }
        exchange.responseBody = .whole(response.body)
        test.recorder.note(exchange, isDocumented: true)
        return RawResponse(response, source: test.recorder.last)
    }

    /// Removes one layer of gzip and no other coding, as Go's client does.
    private static func decodedBody(of response: TransportResponse) throws(Mismatch) -> [UInt8] {
        let codings = response.headers.filter { $0.name.lowercased() == "content-encoding" }
            .map { $0.value.lowercased() }.filter { !["", "identity"].contains($0) }.joined(separator: ", ")
        var body = response.body
        if ContentCoding(name: codings) == .gzip {
            do { body = try ContentCoding.gzip.decode(body, limitBytes: limitBytes) } catch {
                throw Mismatch(expected: expected, found: "a body that cannot be decompressed")
            }
        } else if !codings.isEmpty {
            throw Mismatch(expected: expected, found: "Content-Encoding: \(codings)")
        }
        guard body.starts(with: [0x1F, 0x8B]) else { return body }
        throw Mismatch(
            expected: expected,
            found: codings.isEmpty ? "gzip without Content-Encoding" : "a body that is compressed twice")
    }
}
