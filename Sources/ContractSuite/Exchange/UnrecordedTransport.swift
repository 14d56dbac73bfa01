import Scheduler0Client

/// Sends requests past the report. They are paced, guarded and cleaned up after like all others.
private struct UnrecordedTransport: Transport {
    let recorder: Recorder

    func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse {
        if let reason = recorder.whyWithheld(request) { throw .unreachable(reason) }
        return try await recorder.send(request, timeout, isRecorded: false).response
    }
}

extension TestContext {
    /// A context whose `client` and `admin` add nothing to the report, for requests that only prepare or explain a check.
    var unrecorded: TestContext {
        func quiet(_ client: Scheduler0) -> Scheduler0 {
            var quiet = try? Scheduler0(
                baseURL: client.baseURL, authentication: client.authentication, account: client.account,
                timeout: client.timeout, transport: UnrecordedTransport(recorder: recorder))
            quiet?.checksResponseShapes = false
            return quiet ?? client
        }
        var context = self
        context.isRecorded = false
        context.callers.home.client = quiet(client)
        context.callers.admin = callers.admin.map(quiet)
        return context
    }
}
