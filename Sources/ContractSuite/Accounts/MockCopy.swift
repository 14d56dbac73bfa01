import ContractReport
import Scheduler0Client
import Synchronization
import WireJSON

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A temporary world of the mock with the settings, accounts and credentials of the world under test.
///
/// The run works there, so a developer's rows stay as they are. A header chooses the world, because another path would
/// escape the rules of a gateway in front of the mock.
struct MockCopy: Sendable {
    /// The mock knows this header, and the start of the name.
    static let header = "X-Mock-Contract-World"
    let name: String
    /// The world's URL, for its control API.
    let url: String

    private static let lists = "nodes,accounts,accountFeatures,credentials"

    init(_ recorder: Recorder) {
        name = "contract-suite-\(recorder.runMark)-\(getpid())"
        let server = recorder.target.baseURL.replacing(/\/worlds\/[^\/]+$/, with: "")
        url = "\(server)/worlds/\(name)"
    }

    /// Creates the world, and sends the run's later requests there. It returns false if the mock does not allow that.
    func enter(_ recorder: Recorder, timeout: Duration) async -> Bool {
        let read = TransportRequest(
            method: "GET", url: "\(recorder.target.baseURL)/__admin/state?only=\(Self.lists)", headers: [])
        guard let state = try? await recorder.once(read, timeout: timeout), state.status == 200 else { return false }
        recorder.state.withLock { $0.mockCopy = self }
        let write = TransportRequest(method: "PUT", url: "\(url)/__admin/state", headers: [], body: state.body)
        return (200..<300).contains((try? await recorder.once(write, timeout: timeout))?.status ?? 0)
    }

    /// Deletes the run's world if it has one, even in a cancelled task.
    static func leave(_ recorder: Recorder, timeout: Duration) async {
        guard let copy = recorder.mockCopy else { return }
        let request = TransportRequest(
            method: "DELETE", url: "\(recorder.target.baseURL)/__admin/worlds/\(copy.name)", headers: [])
        _ = await Task.detached { try? await recorder.once(request, timeout: min(timeout, .seconds(5))) }.value
        recorder.state.withLock { $0.mockCopy = nil }
    }
}

extension Recorder {
    var mockCopy: MockCopy? { state.withLock { $0.mockCopy } }

    /// The control API of the world in which the run works, if the server is the mock.
    var controlURL: String { "\(mockCopy?.url ?? target.baseURL)/__admin" }
}

extension Session {
    /// Finds out whether the server is this mock, and if so moves the run to a copy of its world.
    func admit(_ client: Scheduler0) async {
        let proof = MockProof(client: client, recorder: recorder, timeout: options.timeout)
        guard await proof.holds() else { return }
        let quirks = options.takesMocksQuirks ? await proof.quirks() : []
        recorder.state.withLock { state in
            (state.permissions.isMock, state.mocksQuirks) = (true, quirks)
            state.report.knownDeviations = ExpectedQuirks(options, ofMock: quirks).deviations
        }
        // With `--may-harm` the user has said that the world itself can be thrown away.
        guard !options.mayHarm else { return }
        // The second proof shows that the header reaches the mock.
        if await MockCopy(recorder).enter(recorder, timeout: options.timeout), await proof.holds() { return }
        await MockCopy.leave(recorder, timeout: options.timeout)
        recorder.state.withLock { $0.permissions.isMock = false }
        guard !Task.isCancelled else { return }
        recorder.warn(
            "the server is this mock, but gave the run no world of its own, so it counts as a cluster", options)
    }
}
