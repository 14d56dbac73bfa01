import ContractReport
import MockCore
import OpenAPIContract
import Scheduler0Client
import Synchronization
import WireJSON

/// Stands between a suite and a healthy server, and spoils answers: on the bytes that went over the wire.
final class SpoilingTransport: Transport {
    private let inner: any Transport = HTTPTransport.shared
    private let document: OpenAPIDocument
    private let mutation: Mutation
    /// The server's own last response to each GET.
    private let memory = Mutex<[String: TransportResponse]>([:])
    /// What the suite has received under a mutation of the kind `after`.
    private let exchanges = Mutex<[Mutation.Exchange]>([])
    private let count = Mutex(0)
    /// The number of changes at the end of each check. It is empty until the suite has been set up.
    private let history = Mutex<[(check: String, count: Int)]>([])

    init(_ mutation: Mutation, document: OpenAPIDocument) {
        self.mutation = mutation
        self.document = document
    }

    /// How many answers were spoilt.
    var spoiltCount: Int { count.withLock { $0 } }

    /// The full names of the checks during which something was changed.
    var affectedChecks: [String] {
        history.withLock { history in zip(history, history.dropFirst()).filter { $0.count < $1.count }.map(\.1.check) }
    }

    func didFinish(_ check: Check) { history.withLock { $0.append((check.fullName, spoiltCount)) } }

    /// Passes a webhook on, and returns the status that the server gets.
    func deliver(_ webhook: HTTPRequest, to receive: (HTTPRequest) -> Int) -> Int {
        let arriving = if case .webhook(let change) = mutation.kind { change(webhook) } else { [webhook] }
        if "\(arriving)" != "\([webhook])" { count.withLock { $0 += 1 } }
        let statuses = arriving.map(receive)
        guard case .webhookStatus(let old, let new) = mutation.kind, statuses == [old] else {
            return statuses.first ?? 502
        }
        count.withLock { $0 += 1 }
        return new
    }

    func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse {
        // A suite that cannot start has caught nothing.
        if history.withLock({ $0.isEmpty }) { return try await inner.exchange(request, timeout: timeout) }
        let call = call(request)
        if case .relay(let relay) = mutation.kind, mutation.concerns(call.operationID) {
            count.withLock { $0 += 1 }
            do {
                return try await relay(request) {
                    try await self.inner.exchange($0.inWorld(of: request), timeout: timeout)
                }
            } catch {
                throw error as? TransportError ?? .unreachable("\(error)")
            }
        }
        if case .request(let change) = mutation.kind, mutation.concerns(call.operationID) {
            var changed = request
            if change(&changed) {
                count.withLock { $0 += 1 }
                return try await inner.exchange(changed, timeout: timeout)
            }
        }
        if case .swallow(let answer) = mutation.kind, mutation.concerns(call.operationID), request.method != "GET",
            let lie = answer(request)
        {
            count.withLock { $0 += 1 }
            return lie
        }
        let response = try await inner.exchange(request, timeout: timeout)
        return try await spoilt(response, call, timeout)
    }

    private func call(_ request: TransportRequest) -> Mutation.HTTPRequest {
        let path = request.url.drop { $0 != "/" }.dropFirst(2).drop { $0 != "/" }
        var id: String?
        if case .operation(let operation, _) = document.match(
            method: request.method, path: String(path.prefix { $0 != "?" }))
        {
            id = operation.id
        }
        return Mutation.HTTPRequest(request: request, operationID: id)
    }

    private func spoilt(
        _ response: TransportResponse, _ call: Mutation.HTTPRequest, _ timeout: Duration
    ) async throws(TransportError) -> TransportResponse {
        defer {
            if response.status == 200, call.request.method == "GET" {
                memory.withLock { $0[call.request.url] = response }
            }
        }
        guard mutation.concerns(call.operationID) else { return response }
        var changed = response
        switch mutation.kind {
        case .request, .swallow, .relay, .webhook, .webhookStatus: return response
        case .response(let spoil): spoil(call, &changed)
        case .after(let spoil):
            guard response.status < 300 else { return response }
            spoil(exchanges.withLock { $0 }, call.request, &changed)
            exchanges.withLock { $0.append((call.request, changed)) }
        case .instead(let statuses, let other):
            guard statuses.contains(response.status), let request = other(call.request) else { return response }
            changed = try await inner.exchange(request, timeout: timeout)
        case .remember(let status):
            guard response.status == status, let old = memory.withLock({ $0[call.request.url] }) else {
                return response
            }
            changed = old
        case .late:
            guard call.request.method == "GET", let old = memory.withLock({ $0[call.request.url] }) else {
                return response
            }
            changed = old
        case .also(let status, let other):
            guard response.status == status, let request = other(call.request) else { return response }
            _ = try await inner.exchange(request.inWorld(of: call.request), timeout: timeout)
            count.withLock { $0 += 1 }
            return response
        }
        if changed != response { count.withLock { $0 += 1 } }
        return changed
    }
}

extension TransportRequest {
    /// A mutation's own request goes to the temporary world of the suite's run too.
    fileprivate func inWorld(of other: TransportRequest) -> TransportRequest {
        guard let world = other.headers.first(where: { $0.name == "X-Mock-Contract-World" }), !headers.contains(world)
        else { return self }
        var moved = self
        moved.headers.append(world)
        moved.url = url.replacing("/__admin/", with: "/worlds/\(world.value)/__admin/")
        return moved
    }
}
