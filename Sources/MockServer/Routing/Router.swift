import CivilTime
import ContractReport
import Logging
import MockCore
import OpenAPIContract
import Synchronization

/// Turns an HTTP request into a response, by passing it to the world or the part of the server that its path names.
struct Router: Sendable {
    let worlds: Worlds
    let admin: Admin
    /// Whether a response that violates the contract becomes a 500.
    let isStrict: Bool
    let document: APIDocument
    let statistics: Statistics
    let clock: WallClock
    let logger: Logger
    private let repeats = Repeats()

    func respond(to request: HTTPRequest) async -> HTTPResponse {
        let logsRequests = logger.logLevel <= .debug
        let start = logsRequests ? clock.uptime : .zero
        var response = await route(request)
        response.encode()
        statistics.requests.add(1, ordering: .relaxed)
        if logsRequests {
            log(request.method, request.path, response, took: clock.uptime - start)
        }
        return response
    }

    private func route(_ request: HTTPRequest) async -> HTTPResponse {
        if let clean = URLParts.cleaned(path: request.path) { return moved(request, to: clean) }
        switch Destination(path: request.path[...], flaskPrefix: worlds.flaskPrefix) {
        case .api(let name, let path):
            var call = request.routed(to: path)
            guard let chosen = call.header(HTTPRequest.suitesWorldHeader).flatMap({ WorldName($0) }),
                chosen.isOfContractSuite
            else { return await callAPI(call, world: name) }
            // A recording of the request must not leave the world that replays it.
            call.headers.removeAll { $0.name.lowercased() == HTTPRequest.suitesWorldHeader.lowercased() }
            return await callAPI(call, world: chosen)
        case .leader(let name, let path):
            var call = request.routed(to: path)
            call.headers.append((HTTPRequest.leaderHeader, "true"))
            return await callAPI(call, world: name)
        case .flask(let name, let path):
            // This API requires no key, so web pages are kept out unless their origin is allowed.
            let cors = admin.pages.corsHeaders(for: request)
            let origin = cors.isEmpty ? request.header("Origin") : nil
            if let problem = admin.pages.problem(host: request.header("Host"), origin: origin) {
                return await refuse(request.routed(to: path), because: problem, world: name)
            }
            var response = await callAPI(request.routed(to: path), world: name)
            response.headers += cors
            return response
        case .admin(let name, let path):
            let call = request.routed(to: path)
            guard let response = await admin.handle(call, world: name) else { return .pageNotFound }
            logProblems(of: response, to: call, world: name)
            return response
        case .sink(let name, let sink): return await callSink(PercentEncoding.decoded(sink), request, world: name)
        case .page(let file): return page(request) ?? file.response
        case .pageWithoutSlash: return page(request) ?? .moved(to: "\(request.path)/\(request.queryText)")
        // `healthcheck --ignore-faults` asks for the document, which needs no token.
        case .document: return await worlds.failedHealthCheck() ?? showDocument(method: request.method)
        case .badWorld(let name): return AdminProblem.badWorldName(name).response
        case .nowhere(let name, let path): return await notFound(request.routed(to: path), world: name)
        }
    }

    /// Has a world handle a request to one of its APIs, and validates the response.
    func callAPI(_ call: HTTPRequest, world name: WorldName) async -> HTTPResponse {
        let check = ContractCheck(document.contract(serving: call.path), isStrict: isStrict)
        let start = clock.uptime
        let request = APIRequest(call)
        let world: ServedWorld
        do { world = try await worlds.open(name) } catch { return error.envelope }
        // This thread also serves other connections, so only quick work may run on it.
        var response: HTTPResponse =
            if let lane = world.actor.lane {
                await LongWork.run(on: lane) { check(await world.actor.handle(request), to: call) }
            } else {
                check(await world.actor.handle(request), to: call)
            }
        logProblems(of: response, to: call, world: name)
        response.encode()
        let took = clock.uptime - start + response.delay.duration
        let row = RequestRow(request, response, took: took)
        logRiskyPrompt(of: row, world: name)
        await world.log(row, request)
        return response
    }

    /// It is a notice, so that `exec` leaves it to its summary.
    private func logRiskyPrompt(of row: RequestRow, world: WorldName) {
        guard logger.logLevel <= .notice, let finding = row.riskyPromptFinding else { return }
        let text = [finding.namedMessage, FindingText(finding).advice].compactMap(\.self).joined(separator: ". ")
        guard let line = repeats.line(text, key: finding.name) else { return }
        logger.notice("\(line)", metadata: ["world": "\(world)"])
    }

    /// Handles a path outside all known prefixes. If it resembles an API path, the client probably has a wrong base
    /// URL, so the request is logged with a hint.
    private func notFound(_ call: HTTPRequest, world name: WorldName) async -> HTTPResponse {
        if ClientLogin.paths.contains(call.path) {
            return await logged(ClientLogin.response, hint: ClientLogin.advice, to: call, world: name)
        }
        let response = slashInName(call.path, world: name) ?? .pageNotFound
        guard let meant = MisdirectedRequest(call, flaskPrefix: worlds.flaskPrefix(of: name)) else { return response }
        return await logged(response, hint: meant.hint, to: call, meantFor: meant.api, world: name)
    }

    /// Rejects a request and logs why, because a browser hides the response from the web page that sent it. The request
    /// has reached no API, so it appears in no report and creates no world.
    private func refuse(_ call: HTTPRequest, because problem: AdminProblem, world name: WorldName) async -> HTTPResponse
    {
        var response = problem.response
        say(problem.sentence, response.status, call, world: name)
        guard let world = worlds.find(name) else { return response }
        response.notes = Notes(at: await world.withTurn { $0.now }, hint: problem.sentence)
        response.encode()
        await world.log(unreported: RequestRow(APIRequest(call), response, took: .zero))
        return response
    }

    private func logged(
        _ response: HTTPResponse, hint: String, to call: HTTPRequest, meantFor api: APIName = .standard,
        world name: WorldName
    ) async -> HTTPResponse {
        guard let world = try? await worlds.open(name) else { return response }
        var response = response
        response.notes = Notes(at: await world.withTurn { $0.now }, hint: hint)
        logProblems(of: response, to: call, world: name)
        response.encode()
        let request = APIRequest(call, outside: api)
        await world.log(RequestRow(request, response, took: .zero, isInAPI: false), request)
        return response
    }

    /// Returns an error response if the world's name seems to contain a slash, as in `/worlds/TestA/sub/__admin/reset`.
    /// The names of Go's subtests have such slashes.
    private func slashInName(_ path: String, world name: WorldName) -> HTTPResponse? {
        let prefixes = ["/__admin", "/__sink/", APIName.standard.pathPrefix].compactMap {
            path.firstRange(of: $0)?.lowerBound
        }
        guard name != .default, let end = prefixes.min(), end > path.startIndex else { return nil }
        return AdminProblem.badWorldName(name.text + PercentEncoding.decoded(path[..<end])).response
    }

    private func logProblems(of response: HTTPResponse, to call: HTTPRequest, world name: WorldName) {
        if !response.violations.isEmpty { report(response.violations, of: call, world: name) }
        for quirk in response.notes.quirks where !call.isFromContractSuite {
            ServerLog.explain(quirk, in: name, to: logger, statistics)
        }
        if let hint = response.notes.hint { say(hint, response.status, call, world: name) }
    }

    /// Writes a hint about a request to the server's log.
    private func say(_ hint: String, _ status: Int, _ call: HTTPRequest, world: WorldName) {
        let line = repeats.line("\(status) for \(call.method) \(call.path): \(hint)")
        if let line { logger.notice("\(line)", metadata: ["world": "\(world)"]) }
    }

    private func refuseForeignPage(_ call: HTTPRequest) -> HTTPResponse? {
        admin.pages.problem(host: call.header("Host"), origin: call.header("Origin"))?.response
    }

    /// Redirects a path that has empty segments. Each API has its own format for that redirect.
    private func moved(_ request: HTTPRequest, to path: String) -> HTTPResponse {
        guard case .flask = Destination(path: path[...], flaskPrefix: worlds.flaskPrefix) else {
            return .moved(to: path + request.queryText)
        }
        return .flaskRedirect(to: request.origin + path + request.queryText)
    }

    private func callSink(_ sink: String, _ call: HTTPRequest, world name: WorldName) async -> HTTPResponse {
        // A mistyped URL must not create a world.
        guard let world = worlds.find(name) else { return AdminProblem.unknownWorld(name.text).response }
        let received = await world.actor.receive(call, atSink: sink)
        var response = received.response
        if received.takesRealTime {
            response.delay = received.delay
        } else if received.isTimeout {
            response.headers.append((SinkResponse.timeoutHeader, "true"))
        }
        return response
    }

    /// Returns an error response if this request may not see the web UI. It never creates a world.
    private func page(_ request: HTTPRequest) -> HTTPResponse? {
        if case .nobody = admin.access { return .pageNotFound }
        if let refusal = refuseForeignPage(request) { return refusal }
        guard ["GET", "HEAD"].contains(request.method) else {
            return HTTPResponse(status: 405, headers: [("Allow", "GET, HEAD")])
        }
        return nil
    }

    private func showDocument(method: String) -> HTTPResponse {
        guard method == "GET" || method == "HEAD" else {
            return HTTPResponse(status: 405, headers: [("Allow", "GET, HEAD")])
        }
        return HTTPResponse(
            status: 200, headers: [("Content-Type", "application/json")], encoded: .bytes(document.bytes))
    }

    private func report(_ violations: [Violation], of call: HTTPRequest, world: WorldName) {
        statistics.violations.add(violations.count, ordering: .relaxed)
        for violation in violations {
            logger.error(
                "contract violation \(violation)",
                metadata: [
                    "method": "\(call.method)", "path": "\(SecretMask.masked(url: call.path))", "world": "\(world)",
                ])
        }
    }

    /// The headers, the bodies and the query are not logged, because they may contain secrets.
    private func log(_ method: String, _ path: String, _ response: HTTPResponse, took: Duration) {
        logger.debug(
            "\(method) \(SecretMask.masked(url: path)) \(response.status)",
            metadata: [
                "bytes": "\(response.encoded?.length.map(String.init) ?? "unknown")",
                "microseconds": "\(Int(took / .microseconds(1)))",
            ])
    }
}
