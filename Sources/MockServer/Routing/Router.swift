import CivilTime
import Logging
import MockCore
import OpenAPIContract
import Synchronization
import WireJSON

/// From a request on the wire to the response on the wire: finds the world and asks it.
struct Router: Sendable {
    let worlds: Worlds
    let admin: Admin
    /// Whether a response that violates the contract becomes a 500.
    let isStrict: Bool
    let document: APIDocument
    /// Where the second API is.
    let flaskPrefix: String
    let statistics: Statistics
    let clock: WallClock
    let logger: Logger
    private let repeats = Repeats()

    func respond(to request: HTTPRequest) async -> HTTPResponse {
        let logsRequests = logger.logLevel <= .debug
        let start = logsRequests ? clock.uptime : .zero
        var response = await answer(request)
        response.encode()
        statistics.requests.add(1, ordering: .relaxed)
        if logsRequests {
            log(request.method, request.path, response, took: clock.uptime - start)
        }
        return response
    }

    private func answer(_ request: HTTPRequest) async -> HTTPResponse {
        if let clean = RequestTarget.cleaned(request.path) { return moved(request, to: clean) }
        switch Destination(path: request.path[...], flaskPrefix: flaskPrefix) {
        case .api(let name, let path): return await callAPI(request.routed(to: path), world: name)
        case .flask(let name, let path):
            // This API requires no key, so web pages are kept out unless their origin is allowed.
            let cors = admin.pages.corsHeaders(for: request)
            let origin = cors.isEmpty ? request.header("Origin") : nil
            if let problem = admin.pages.problem(host: request.header("Host"), origin: origin) {
                return problem.response
            }
            var response = await callAPI(request.routed(to: path), world: name)
            response.headers += cors
            return response
        case .admin(let name, let path):
            let call = request.routed(to: path)
            guard let response = await admin.answer(call, world: name) else { return .pageNotFound }
            if !response.violations.isEmpty { report(response.violations, of: call, world: name) }
            if let hint = response.notes.hint { say(hint, response.status, call, world: name) }
            return response
        case .sink(let name, let sink): return await callSink(PercentEncoding.decoded(sink), request, world: name)
        case .page(let file): return page(request) ?? file.response
        case .pageWithoutSlash: return page(request) ?? .moved(to: "\(request.path)/\(request.queryText)")
        case .document: return showDocument(method: request.method)
        case .badWorld(let name): return AdminProblem.badWorldName(name).response
        case .nowhere: return await strayed(request.routed(to: request.path))
        }
    }

    /// Answers a call of an API, and puts it into the log of its world.
    func callAPI(_ call: HTTPRequest, world name: WorldName) async -> HTTPResponse {
        let check = ContractCheck(document.contract(serving: call.path), isStrict: isStrict)
        let start = clock.uptime
        let world: WorldActor
        do { world = try await worlds.open(name) } catch { return error.envelope }
        // A thread that serves other connections may answer only what cannot take long.
        var response: HTTPResponse =
            if let lane = world.lane.withLock(\.self) {
                await LongWork.run(on: lane) { check(await world.answer(call), to: call) }
            } else {
                check(await world.answer(call), to: call)
            }
        if !response.violations.isEmpty { report(response.violations, of: call, world: name) }
        if let hint = response.notes.hint { say(hint, response.status, call, world: name) }
        response.encode()
        let row = RequestRow(call, response, took: clock.uptime - start + response.delay.duration)
        world.reports.add(row)
        let (id, isAwaited) = world.requests.append(row)
        world.events.tell(
            "request",
            [
                "id": .int(id), "method": .string(call.sentMethod), "path": .string(call.path),
                "status": .int(Int64(response.status)),
            ])
        if isAwaited || !response.differences.isEmpty { await world.logHasGrown(id, response.differences) }
        return response
    }

    /// A call beside all paths. Where it resembles one of the API, somebody has a wrong base URL.
    private func strayed(_ call: HTTPRequest) async -> HTTPResponse {
        let segments = call.path.split(separator: "/")
        let path = segments.first == "worlds" ? "/" + segments.dropFirst(2).joined(separator: "/") : call.path
        guard let nearest = document.contract.lookalikes(method: call.method, path: path).first,
            let world = worlds.find(.default)
        else { return .pageNotFound }
        let hint = "the API is at /api/v1: did you mean \(nearest)"
        say(hint, 404, call, world: .default)
        var response = HTTPResponse.pageNotFound
        response.notes = Notes(at: await world.now, hint: hint)
        response.encode()
        let row = RequestRow(call, response, took: .zero)
        world.reports.add(row)
        let (id, isAwaited) = world.requests.append(row)
        if isAwaited { await world.logHasGrown(id, []) }
        return .pageNotFound
    }

    /// Tells whoever reads the log what a refused call probably meant.
    private func say(_ hint: String, _ status: Int, _ call: HTTPRequest, world: WorldName) {
        let line = repeats.line("\(status) for \(call.method) \(call.path): \(hint)")
        if let line { logger.notice("\(line)", metadata: ["world": "\(world)"]) }
    }

    private func refuseForeignPage(_ call: HTTPRequest) -> HTTPResponse? {
        admin.pages.problem(host: call.header("Host"), origin: call.header("Origin"))?.response
    }

    /// Each API has its own way to say that a path has empty segments.
    private func moved(_ request: HTTPRequest, to path: String) -> HTTPResponse {
        guard case .flask = Destination(path: path[...], flaskPrefix: flaskPrefix) else {
            return .moved(to: path + request.queryText)
        }
        let host = request.header("Host") ?? "localhost"
        return .flaskRedirect(to: "http://\(host)\(path)\(request.queryText)")
    }

    private func callSink(_ sink: String, _ call: HTTPRequest, world name: WorldName) async -> HTTPResponse {
        // An address with a slip of the pen makes no world.
        guard let world = worlds.find(name) else { return AdminProblem.unknownWorld(name.text).response }
        let answer = await world.receive(sink: sink, call)
        var response = answer.response
        if answer.takesRealTime { response.delay = answer.delay }
        return response
    }

    /// What keeps the page from who asks for it. No world is made for it.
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
                metadata: ["method": "\(call.method)", "path": "\(call.path)", "world": "\(world)"])
        }
    }

    /// Neither headers nor bodies nor the query are logged: they hold secrets.
    private func log(_ method: String, _ path: String, _ response: HTTPResponse, took: Duration) {
        logger.debug(
            "\(method) \(path) \(response.status)",
            metadata: [
                "bytes": "\(response.encoded?.length.map(String.init) ?? "unknown")",
                "microseconds": "\(Int(took / .microseconds(1)))",
            ])
    }
}
