import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Checks before a run that the target is a Scheduler0 server, and finds out what the user's credentials allow.
struct ServerCheck: Sendable {
    let target: SuiteTarget
    let recorder: Recorder
    let options: SuiteOptions

    /// Returns a client with the user's credentials, after a health check of the server.
    func client() async throws(CouldNotRun) -> Scheduler0 {
        guard !target.baseURL.contains("@") else {
            throw CouldNotRun(
                "the base URL seems to contain a login: pass it as --username and --password, or write @ as %40")
        }
        var client: Scheduler0
        do {
            // An operator needs no account header, and a wrong one could get requests rejected.
            client = try Scheduler0(
                baseURL: target.baseURL, authentication: try login(),
                account: target.operatorLogin == nil ? target.account : nil, timeout: options.timeout,
                transport: recorder)
            client.checksResponseShapes = false
        } catch {
            throw error as? CouldNotRun ?? CouldNotRun("\(error)")
        }
        let path = "/api/v1/healthcheck"
        let health = try await answer(client, path)
        guard (try? JSON.parse(health.body))?["success"] != nil else {
            if let reason = recorder.last.flatMap({ Self.gateway($0.exchange, path) }) {
                throw CouldNotRun("\(client.baseURL): \(reason)")
            }
            throw CouldNotRun(
                "\(client.baseURL) is not a Scheduler0 server: GET \(path) returns \(health.status) without the JSON envelope"
            )
        }
        if let reason = recorder.end { throw CouldNotRun("\(client.baseURL): \(reason)") }
        return client
    }

    private func login() throws(CouldNotRun) -> Authentication {
        guard let authentication = target.authentication else {
            throw CouldNotRun(
                "no credentials: give --api-key, --api-secret and --account-id, or --username and --password")
        }
        return authentication
    }

    /// Describes a gateway's fault and its remedy, or returns nil if the server itself responded.
    private static func gateway(_ exchange: RecordedExchange, _ path: String) -> String? {
        guard let fault = GatewayFault(exchange) else { return nil }
        guard case .redirect(let place) = fault else { return fault.words(for: exchange) }
        let base = place.hasSuffix(path) ? String(place.dropLast(path.count)) : place
        return "requests are redirected to \(place): give --base-url \(base)"
    }

    private func answer(_ client: Scheduler0, _ path: String) async throws(CouldNotRun) -> TransportResponse {
        do throws(TransportError) {
            return try await recorder.exchange(
                TransportRequest(method: "GET", url: client.baseURL + path, headers: []), timeout: options.timeout,
                isDocumented: path.hasPrefix("/api/"))
        } catch {
            switch error {
            case .unreachable(let reason): throw CouldNotRun("\(client.baseURL) cannot be reached: \(reason)")
            case .timedOut: throw CouldNotRun("\(client.baseURL) did not respond within \(options.timeout)")
            case .cancelled: throw CouldNotRun("interrupted")
            }
        }
    }

    /// Whether the user's credentials have admin rights. It throws if the server rejects them.
    ///
    /// A gateway may hide the routes that need those rights, so they decide only for a key that cannot read its scopes.
    func isAdmin(_ client: Scheduler0) async throws(CouldNotRun) -> Bool {
        if let scopes = await scopesOfKey() { return scopes.contains("admin") }
        if let reason = recorder.end { throw CouldNotRun("\(client.baseURL): \(reason)") }
        func get(_ path: String) async -> RawResponse? {
            let request = TransportRequest(
                method: "GET", url: "\(client.baseURL)/api/v1\(path)", headers: RawCaller.client(client).headers)
            return await recorder.tryRoute(request, timeout: options.timeout)
        }
        let nodes = await get("/cluster/list-nodes")
        if nodes?.matches(200) == true { return true }
        let projects = await get("/projects?limit=1&offset=0")
        if let projects, projects.status == 401, nodes?.matches(403) != true {
            throw rejection(by: client, projects.data.stringValue ?? projects.summary)
        }
        if target.operatorLogin != nil { return true }
        let account = await get("/accounts/\(target.account ?? 1)")
        if account?.matches(200) == true { return true }
        if [projects, nodes, account].contains(where: { $0?.matches(403) == true }) { return false }
        // An outage must not cost an admin key its protection on a restarted node.
        return nodes.map { $0.status >= 500 || $0.status == 429 } ?? true
    }

    /// The scopes in the key's own row. It returns nil for the operator, and if the list does not show them.
    private func scopesOfKey() async -> [JSON]? {
        guard target.operatorLogin == nil, let key = target.key?.key else { return nil }
        func isOwn(_ row: JSON) -> Bool { row["apiKey"]?.stringValue == key }
        let reader = RowReader(recorder: recorder, account: target.account.map { String($0) }, timeout: options.timeout)
        let row = await reader.list("credentials") { $0.contains(where: isOwn) }?.first(where: isOwn)
        return row?["scopes"]?.arrayValue.flatMap { $0.isEmpty ? nil : $0 }
    }

    private func rejection(by client: Scheduler0, _ message: String) -> CouldNotRun {
        let lacksAccount = target.operatorLogin == nil && target.account == nil
        let advice =
            lacksAccount ? "; an API key needs its account: give --account-id or set SCHEDULER0_ACCOUNT_ID" : ""
        return CouldNotRun("\(client.baseURL) rejects the credentials: \(message)\(advice)")
    }
}
