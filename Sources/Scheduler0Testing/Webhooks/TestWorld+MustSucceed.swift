extension TestWorld {
    /// Declares that the handler must not acknowledge a webhook when the call of this name has failed.
    ///
    /// A fake calls it first:
    ///
    /// ```swift
    /// func send(to address: String) async throws {
    ///     try await world.mustSucceed("mailer.send", error: MailError.busy)
    ///     sent.append(address)
    /// }
    /// ```
    ///
    /// Only calls that a handler makes before its response count, with those of the tasks that inherit its task-local
    /// values. A sweep tells calls apart by `name`, `fileID` and `line`.
    ///
    /// - Throws: `error`, or else a ``Failure``, once in a sweep's rerun or under the option `variant`.
    public func mustSucceed(
        _ name: String, error: (any Error)? = nil, fileID: String = #fileID, line: Int = #line
    ) async throws {
        guard TestServer.isSweeping || options.variant != nil else { return }
        let caller = await receiver.isCalledByHandler ? "\(fileID):\(line)" : nil
        let facts = JSON.fields(["name": .string(name), "caller": caller.map(JSON.string)])
        let response: JSON
        do {
            // A cancelled task would throw here, which it does not in a plain run.
            response = try await Task { try await call("POST", "sweep/dependency", facts) }.value
        } catch let failure as Failure where failure.status == 410 {
            // The fake has outlived its test.
            return
        }
        if response["fails"]?.boolValue == true { throw error ?? Failure("\(name): injected by the sweep") }
    }
}
