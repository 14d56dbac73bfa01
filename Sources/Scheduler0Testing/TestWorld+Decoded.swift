import Foundation

extension TestWorld {
    /// Throws if `value`, an SDK's result, lacks or changes a field of the latest successful response.
    ///
    /// - Parameters:
    ///   - request: The ID of a row of ``requests()``, to compare with that response instead.
    ///   - ignore: The fields that the SDK leaves out on purpose, such as `accountId` or `jobs/*/data`.
    public func checkDecoded(_ value: some Encodable, request: Int64? = nil, ignore: [String] = []) async throws {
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
