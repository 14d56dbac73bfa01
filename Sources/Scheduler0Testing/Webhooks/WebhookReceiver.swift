import ContractReport
import MockCore
import MockServer
import OpenAPIContract
import Sockets

/// Serves a test's webhook handlers on loopback, and remembers what they threw.
actor WebhookReceiver {
    typealias Handler = @Sendable (TestWorld.WebhookRequest) async throws -> Int
    private typealias Call = (request: HTTPRequest, response: AsyncStream<HTTPResponse>.Continuation)

    /// Identifies one webhook to its handler's task, and to the tasks that this starts.
    private final class Marker: Sendable {}

    @TaskLocal private static var current: Marker?

    private var unanswered: [Marker] = []
    private var running: [(listener: Listener, worker: Task<Void, Never>)] = []
    private var errorCounts: [String: Int] = [:]

    /// The `handlerErrors` of `POST test/verdict`.
    var errors: JSON {
        .array(errorCounts.sorted { $0.key < $1.key }.map { ["text": .string($0.key), "count": .number($0.value)] })
    }

    /// Whether the calling task works for a webhook of this receiver that has no response yet.
    var isCalledByHandler: Bool { unanswered.contains { $0 === Self.current } }

    /// Returns the base URL at which `handler` is served.
    func listen(_ handler: @escaping Handler) async throws -> String {
        let listener = try await Listener.bind(.tcp(host: "127.0.0.1", port: 0), connectionLimit: .max)
        let (calls, queue) = AsyncStream.makeStream(of: Call.self)
        // Unlike a connection's task, this one inherits the test's task-local values. An expectation in the handler
        // needs them to find its test.
        let worker = Task {
            await withDiscardingTaskGroup { group in
                for await call in calls {
                    group.addTask { call.response.yield(await self.respond(to: call.request, with: handler)) }
                }
            }
        }
        running.append((listener, worker))
        var limits = WireLimits()
        limits.bodyBytes = .max
        try await listener.serve(limits: limits) { request in
            let (responses, response) = AsyncStream.makeStream(of: HTTPResponse.self)
            queue.yield((request, response))
            return await responses.first { _ in true } ?? HTTPResponse(status: 503, body: .empty)
        }
        return "http://127.0.0.1:\(listener.port)"
    }

    /// Cancels the handlers without waiting for them, because one may never return.
    func close() async {
        for (listener, worker) in running {
            worker.cancel()
            try? await listener.close(within: .zero)
        }
        running = []
    }

    private func respond(to request: HTTPRequest, with handler: Handler) async -> HTTPResponse {
        let marker = Marker()
        unanswered.append(marker)
        defer { unanswered.removeAll { $0 === marker } }
        do {
            let status = try await Self.$current.withValue(marker) { try await handler(.init(request)) }
            guard (200...599).contains(status) else {
                throw TestWorld.Failure("the handler returned \(status); expected an HTTP status from 200 to 599")
            }
            return HTTPResponse(status: status, body: .empty)
        } catch let rejection as TestWorld.Rejection where (400...599).contains(rejection.status) {
            return HTTPResponse(status: rejection.status, body: .empty)
        } catch {
            let text = "\(type(of: error)): \(error)"
            errorCounts[text, default: 0] += 1
            // A Swift error has no stack, and is always thrown on purpose.
            let raised: JSON = [
                "message": .string(PlainText.short(text, 500)), "origin": "raise",
                "types": [.string(String(reflecting: type(of: error)))],
            ]
            let facts: JSON = ["errors": [raised]]
            let headers = [("X-Mock-Handler", PercentEncoding.segment(facts.text))]
            return HTTPResponse(status: 500, headers: headers, body: .text(text))
        }
    }
}
