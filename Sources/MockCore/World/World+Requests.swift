package import CivilTime
package import OpenAPIContract
import WireJSON

extension World {
    /// Handles one request to any of the mocked APIs, chosen by its path.
    package func handle(_ call: HTTPRequest, wall: Instant) -> HandlerResult { handle(APIRequest(call), wall: wall) }

    package func handle(_ request: APIRequest, wall: Instant) -> HandlerResult {
        tick(wall: wall)
        defer { engine.catchUp() }
        let result = withFaults(request) { api in
            notingDifferences(of: request) { notingWrite(request) { api.serve(request) } }
        }
        if case .response(let response) = result, response.notes.fault != nil, !response.notes.createdJobs.isEmpty {
            revealNewJobs()
        }
        return result
    }

    /// The response to a request whose wait has timed out.
    package func giveUp(_ call: HTTPRequest, after wait: Wait, wall: Instant) -> HTTPResponse {
        engine.clock.observe(wall)
        var meanwhile = wait.meanwhile
        let request = APIRequest(call)
        meanwhile.operation = request.operation
        let result = withFaults(request) { _ in .response(meanwhile) }
        guard case .response(let response) = result else { return meanwhile }
        return response
    }

    /// Calls `serve`, and adds to its response the differences from the real server that the request triggered.
    private func notingDifferences(of request: APIRequest, _ serve: () -> HandlerResult) -> HandlerResult {
        shared.differences.beginRequest()
        switch serve() {
        case .response(let response):
            if request.api == scheduler0.name { shared.differences.markUnsetDates(in: response) }
            return .response(shared.differences.mark(response, to: request.call))
        case .webhook(var webhook):
            // The status is 200 whatever becomes of the webhook, and other requests are handled in the meantime.
            let marks = shared.differences.mark(HTTPResponse(status: 200, body: .empty), to: request.call)
            webhook.finish = { [finish = webhook.finish] engine, result in
                var response = try finish(engine, result)
                response.headers += marks.headers
                (response.differences, response.notes.quirks) = (marks.differences, marks.notes.quirks)
                response.notes.at = engine.clock.latest
                return response
            }
            return .webhook(webhook)
        case let later:
            // The request will be handled again.
            shared.differences.forgetRequest()
            return later
        }
    }

    func api(of request: APIRequest) -> any MockedAPI { apis.first { $0.name == request.api } ?? scheduler0 }

    private func withFaults(_ request: APIRequest, _ respond: (any MockedAPI) -> HandlerResult) -> HandlerResult {
        let api = api(of: request)
        // A web page never sees the response to its CORS preflight. A fault that hit the preflight would hide the
        // failure that the test is about, so preflights are spared.
        let isSpared = request.call.headers.isPreflight(method: request.call.method)
        func example(status: Int) -> JSON? {
            request.operation.flatMap { APIDocument.example(of: $0, status: status, in: scheduler0) }
        }
        let result = engine.applyFaults(to: request, isSpared: isSpared, refuse: api.errorResponse, example: example) {
            respond(api)
        }
        guard case .response(var response) = result else { return result }
        response.notes.at = engine.clock.latest
        return .response(response)
    }
}

extension APIDocument {
    /// The OpenAPI document of the API that serves `path`.
    package func contract(serving path: String) -> OpenAPIDocument {
        (try? APIName(serving: path).contract) ?? contract
    }
}
