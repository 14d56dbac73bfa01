import ContractReport
import Scheduler0Client
import WireJSON

/// Decides whether a router or a gateway has kept the request of an access check from its operation.
///
/// The operation may be open to everybody, so a probe is a read or has no login. Probes are left out of the report.
struct AbsenceProbes {
    let test: TestContext
    let operation: SuiteOperation
    /// Who has sent the check's request.
    let caller: RawCaller

    private static let unknownSegment = "no-such-route"

    func showsAbsence(_ response: RawResponse, expected: Int) async -> Bool {
        let fault = response.source.flatMap { RateLimit.fault(of: $0.exchange) }
        switch response.status {
        // For an unknown path, a gateway may return nothing, and a web application its page.
        case 200 where response.body.isEmpty || fault == .ownPage(status: 200), 300..<400, 405, 410, 501: return true
        case 401, 403:
            guard response.isFromAPI else { return true }
            return response.status == expected ? false : await ignoresLogin(response)
        case 404 where response.isFromAPI && operation.hasPathParameter: return await ignoresID(response)
        case 404: return true
        // The API's own 429, such as that for a used-up AI quota, comes from the operation.
        case 429 where fault != nil, 502...504: return await recurs(status: response.status)
        default: return await isRoutersResponse(response)
        }
    }

    /// For a request without a response: whether the server is up, and only this path gets none.
    func isDropped() async -> Bool {
        guard await test.recorder.isUp(timeout: test.options.timeout) else { return false }
        return await recurs(status: nil)
    }

    /// One failure of a gateway must not hide an open operation.
    private func recurs(status: Int?) async -> Bool {
        if await test.probeByReading(operation.path(), as: caller)?.status == status { return true }
        return operation.method == "GET" ? false : await withoutLogin(operation.path())?.status == status
    }

    /// A blocked path gives the same response with and without a login.
    private func ignoresLogin(_ response: RawResponse) async -> Bool {
        let path = operation.path()
        if response.status == 401 { return await agree(withoutLogin(path), response) }
        if await agree(test.probeByReading(path), response) { return true }
        guard operation.method != "GET" else { return false }
        // If reads are treated differently anyway, only this write is blocked.
        return await !agree(test.probeByReading(path, as: .nobody), response)
    }

    /// The operation itself returns 404 for the unknown ID, but would not say the same of a malformed one.
    private func ignoresID(_ response: RawResponse) async -> Bool {
        let path = operation.path(id: "abc")
        if operation.method == "GET" { return await agree(test.probeByReading(path), response) }
        // A handler that takes a malformed ID for its caller's account finds none without a login either.
        let missingAccount = /account( \d+)? (not found|does(n't| not) exist)|(unknown|no such) account/
        if response.data.text.lowercased().contains(missingAccount) { return false }
        let other = await withoutLogin(path)
        return other?.status == 401 ? await isRoutersResponse(response) : agree(other, response)
    }

    /// Whether the server gives the same error response to a path or a method that it cannot have.
    private func isRoutersResponse(_ response: RawResponse) async -> Bool {
        guard response.status >= 400 || response.json?["success"] == false else { return false }
        // A read exists if a login changes its response.
        let path = operation.path()
        if operation.method == "GET", await !agree(test.probeByReading(path), response) { return false }
        let neighbour = path.replacing("/\(operation.literalSegments.last ?? "")", with: "/\(Self.unknownSegment)")
        if await agree(test.probeByReading(neighbour), response) { return true }
        // A gateway's rule for one path, such as HAProxy's tarpit, holds for every method.
        if !response.isFromAPI, await agree(test.probeWithoutLogin("OPTIONS", path), response) { return true }
        // The routing scenario sends this wrong method too.
        guard !test.operations.mentions("POST", "/healthcheck") else { return false }
        return await agree(test.probeWithoutLogin("POST", "/healthcheck"), response)
    }

    private func withoutLogin(_ path: String) async -> RawResponse? {
        await test.probeWithoutLogin(operation.method, path, operation.invalidBody)
    }

    /// A router's message may repeat the request's method and path, and may have an ID or a time.
    private func agree(_ other: RawResponse?, _ response: RawResponse) -> Bool {
        let echoes = Set(operation.literalSegments + [Self.unknownSegment, operation.method, "GET", "POST"])
        func words(of response: RawResponse) -> [Substring] {
            response.content.text.replacing("/abc", with: "/").split { !$0.isLetter && !$0.isNumber && $0 != "-" }
                .filter { !echoes.contains(String($0)) && !$0.contains(where: \.isNumber) }
        }
        return other?.status == response.status && other.map(words) == words(of: response)
    }
}
