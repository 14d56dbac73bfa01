import CivilTime
import OpenAPIContract
import WireJSON

extension Scheduler0 {
    /// Handles a request in the real server's order: routing, authentication, scope, leader check, account, and then
    /// the handler with its rules. `ContractCheck` validates the response afterwards.
    ///
    /// Read in source: server-behaviour 2.2; an unknown path is a 404 before anything is asked of the caller.
    func serve(_ request: APIRequest) -> HandlerResult {
        headers = []
        let result = route(request)
        guard case .response(var response) = result else { return result }
        response.headers += headers
        return .response(response)
    }

    private func route(_ request: APIRequest) -> HandlerResult {
        let call = request.call
        let method = call.method == "HEAD" ? "GET" : call.method
        var match = request.match
        var handlers: [String: Handler]?
        if case .unknownPath = match {
            let current = OldPaths.current(call.path, prefix: Self.pathPrefix)
            handlers = current.handlers
            // A legacy path with its own handlers borrows the access rules of a documented GET, or of a PUT for any
            // other method.
            match = document.contract.match(
                method: handlers == nil || method == "GET" ? method : "PUT", path: current.path)
        }
        switch match {
        case .unknownPath:
            var response = HTTPResponse.pageNotFound
            let similar = document.contract.lookalikes(method: method, path: call.path)
            response.notes.hint = similar.first.map { "did you mean \($0)" }
            return .response(response)
        case .methodNotAllowed(let allowed):
            return .response(self.response(to: .methodNotAllowed(allowed: allowed)))
        case .operation(let operation, let parameters):
            guard var route = document.routes.byID[operation.id] else { return .response(.pageNotFound) }
            if let handlers {
                guard let handler = handlers[method] else {
                    return .response(self.response(to: .methodNotAllowed(allowed: handlers.keys.sorted())))
                }
                route.handler = handler
            }
            let result = runHandler(request, route: route, parameters: parameters)
            guard case .response(var response) = result else { return result }
            if handlers == nil { response.operation = operation }
            return .response(response)
        }
    }

    private func runHandler(_ sent: APIRequest, route: Route, parameters: [String: String]) -> HandlerResult {
        do {
            return try engine.store.access { db in
                let request: Request
                switch try admit(sent, route: route, parameters: parameters, db: db) {
                case .refused(let response): return .response(response)
                case .admitted(let admitted): request = admitted
                }
                do {
                    return try route.writes ? write(route, request) : route.handler(request).result
                } catch let error as DatabaseError where error.cause == .missingReference {
                    guard request.account?.exists == false else { throw error }
                    throw Problem.ownerMissing(in: route.operation.id)
                }
            }
        } catch let problem as Problem {
            if let quirk = problem.realServerError?.quirk { meets(quirk, problem.realBehaviour) }
            var response = self.response(to: problem)
            response.notes.hint = problem.advice.flatMap { hint($0, sent.call) }
            return .response(response)
        } catch {
            let message = (error as? DatabaseError)?.storageProblem ?? "internal error: \(Self.summary(of: error))"
            return engine.result(ofFailure: error, .failure(.string(message), status: 500))
        }
    }

    private enum Admission {
        case admitted(Request)
        case refused(HTTPResponse)
    }

    /// Authenticates the caller, checks the scope, applies any `AdmissionFault` and finds the account.
    private func admit(
        _ sent: APIRequest, route: Route, parameters: [String: String], db: Database
    ) throws -> Admission {
        let call = sent.call
        let now = engine.clock.now
        var caller = Caller.anonymous
        if !route.isOpen {
            caller = try Authentication(api: self, db: db, call: call, operation: route.operation, now: now).caller()
            if let scope = route.scope, !caller.may(scope) { throw Problem.missingScope(scope) }
        }
        if let response = gate(route, call) { return .refused(response) }
        if caller.mayNameAnyAccount, call.header("X-Account-ID").flatMap(Int64.init(goUnsigned:)) == Accounts.systemID {
            try Accounts.provideSystemAccount(api: self, db: db)
        }
        let account = try account(of: call, for: route, db: db)
        return .admitted(
            Request(
                call: call, operation: route.operation, parameters: parameters, caller: caller, account: account,
                now: now, db: db, api: self, body: sent.body))
    }

    /// The account named by the header.
    /// Read in source: server-behaviour 2.7; an account that does not exist is refused with the message for an invalid
    /// header.
    private func account(of call: HTTPRequest, for route: Route, db: Database) throws -> AccountContext? {
        func without(_ problem: Problem) throws -> AccountContext? {
            guard route.needsAccount else { return nil }
            if route.handlerReadsAccount { try refuse(.missingAccountIsServerError, .accountMissing) }
            throw problem
        }
        guard let named = call.header("X-Account-ID") else { return try without(.accountHeaderRequired) }
        guard let id = Int64(goUnsigned: named), id > 0 else { return try without(.accountHeaderInvalid) }
        guard let level = try Accounts.level(of: id, db) else {
            guard route.needsAccount, expects(.unknownAccountsUnchecked) else {
                return try without(.accountHeaderInvalid)
            }
            let message = "the real server treats the unknown account \(id) as an empty one, in which writes fail"
            guard meets(.unknownAccountsUnchecked, message) else {
                throw route.handlerReadsAccount && meets(.missingAccountIsServerError)
                    ? Problem.accountMissing : .accountHeaderInvalid
            }
            return AccountContext(id: id, apiLevel: nil, exists: false)
        }
        return AccountContext(id: id, apiLevel: level)
    }

    /// Runs a handler in one transaction. A successful write advances the Raft index.
    private func write(_ route: Route, _ request: Request) throws -> HandlerResult {
        try engine.transaction(request.db) {
            let result = try route.handler(request).result
            if case .response(let response) = result, response.status >= 400 { return result }
            try countWrite(request.db)
            return result
        }
    }

    private static func summary(of error: any Error) -> String {
        (error as? DatabaseError)?.message ?? "\(type(of: error))"
    }
}
