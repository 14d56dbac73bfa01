import MockCore
import OpenAPIContract

/// The control API over HTTP: who may use it, and the validation of its requests and responses.
struct Admin: Sendable {
    let access: AdminAccess
    let pages: BrowserGuard
    let worlds: Worlds

    /// Handles a request whose path is what follows `/__admin`; nil when there is no control API. An invalid request
    /// creates no world.
    func handle(_ call: HTTPRequest, world name: WorldName) async -> HTTPResponse? {
        // The authority's certificate is public, and a client needs it before it can safely send a token.
        let access = call.path == "/ca.pem" && worlds.certificate != nil ? AdminAccess.everyone : self.access
        if case .nobody = access { return nil }
        if let problem = pages.problem(host: call.header("Host"), origin: call.header("Origin")) {
            return problem.response
        }
        if let problem = access.problem(authorization: call.header("Authorization")) { return problem.response }
        do throws(ControlError) {
            let document = try ControlDocument.builtIn
            let read = try document.read(call)
            let response = await ControlTable.dispatch(read, headers: call.headers, world: name, of: worlds)
            return ContractCheck(document.contract, isStrict: false)(response, to: call, for: read.operation)
        } catch {
            return error.response
        }
    }
}
