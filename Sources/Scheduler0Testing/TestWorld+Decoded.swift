import Foundation

extension TestWorld {
    /// Throws if `value`, an SDK's result, lacks or changes a field of the latest successful response.
    ///
    /// Swift Testing reports a thrown error at the start of the test, so the error names `fileID` and `line`.
    ///
    /// - Parameters:
    ///   - request: The ID of a row of ``requests()``, to compare with that response instead.
    ///   - ignore: The fields that the SDK leaves out on purpose, such as `accountId` or `jobs/*/data`.
    public func checkDecoded(
        _ value: some Encodable, request: Int64? = nil, ignore: [String] = [], fileID: String = #fileID,
        line: Int = #line
    ) async throws {
        do { try await compare(value, request: request, ignore: ignore) } catch let failure as Failure {
            throw Failure("\(failure.description)\nchecked at \(fileID):\(line)", status: failure.status)
        }
    }

    /// The same check without the caller's line, for code that passes this method as a function.
    @_disfavoredOverload
    public func checkDecoded(_ value: some Encodable, request: Int64?, ignore: [String]) async throws {
        try await compare(value, request: request, ignore: ignore)
    }

    private func compare(_ value: some Encodable, request: Int64?, ignore: [String]) async throws {
        let encoder = JSONEncoder()
        // The strategy `iso8601` would drop fractions of a second.
        encoder.dateEncodingStrategy = .custom { date, encoder in try Timestamp(date).encode(to: encoder) }
        let body = JSON.fields([
            "value": try JSON.parse(Array(encoder.encode(value))), "request": request.map(JSON.int),
            "ignore": .strings(ignore),
        ])
        let failure = try await call("POST", "decoded", body)["failure"]?.stringValue
        if failure != "" { throw Failure(failure ?? "POST decoded returned no result") }
    }
}
