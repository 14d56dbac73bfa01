import BodyCoding
import CivilTime
import ContractReport
import HTTPSyntax
import MockCore
import OpenAPIContract
import Sockets
import Synchronization

/// Delivers webhooks over HTTP.
///
/// Redirects are followed as Go's client follows them, because the real server uses that client. Read in source:
/// server-behaviour 6.5.
struct HTTPDeliveryClient: Sendable {
    static let redirectLimit = 10
    /// This is used when there is no timeout. It is the maximum that `HTTPClient` accepts, which is over eleven days.
    private static let longestWait = Duration.seconds(1_000_000)
    private static let bodyLimitBytes = 64 << 10
    /// Only the status decides the outcome, as with Go's client, so a long or slow body is cut short.
    private static let reading = HTTPClient.Reading.beginning(limitBytes: bodyLimitBytes, within: .seconds(1))

    private let client: HTTPClient
    private let ownServers: Set<HTTPAddress.Server>
    let hosts: WebhookHosts
    /// Is told of each host that is refused.
    var noteUnlisted: @Sendable (UnlistedHost) -> Void = { _ in }

    /// - Parameters:
    ///   - caFile: A PEM file with certificate authorities to trust in addition to the system's.
    ///   - ownServers: This server's https addresses. It calls its own sinks in plain HTTP, which needs no trust.
    init(trusting caFile: String?, ownServers: Set<HTTPAddress.Server> = [], hosts: WebhookHosts = WebhookHosts()) {
        client = HTTPClient(Dialer(trusting: caFile), reusesConnections: false)
        self.ownServers = ownServers
        self.hosts = hosts
    }

    func close() { client.close() }

    func deliver(_ delivery: Delivery, timeout: Span? = Delivery.timeLimit) async -> Delivered {
        var redirects: [Redirect] = []
        var delivered: Delivered
        var isAllowed = true
        let connections = Atomic(0)
        do {
            delivered = try await follow(delivery, within: timeout?.duration ?? Self.longestWait, &redirects) {
                connections.add(1, ordering: .relaxed)
            }
        } catch {
            delivered = Delivered(outcome: Self.outcome(of: error))
            isAllowed = (error as? DeliveryRequest.RequestError)?.isAboutHost != true
        }
        delivered.setRedirects(redirects, of: delivery)
        // After the last redirect that the limit allows, no further request is made.
        let requests = min(redirects.count + 1, Self.redirectLimit)
        if isAllowed { delivered.contact = connections.load(ordering: .relaxed) >= requests ? .made : .failed }
        return delivered
    }

    private static func outcome(of error: any Error) -> DeliveryOutcome {
        switch error {
        case let error as DeliveryRequest.RequestError: return .failed(reason: error.description)
        case HTTPClient.Failure.unanswered(let reason): return .failed(reason: reason)
        case HTTPClient.Failure.timedOut:
            let remedy = "--webhook-timeout or the setting webhookTimeout allows longer"
            return .failed(reason: "\(DeliveryOutcome.timedOut); \(remedy)")
        default: return .cancelled
        }
    }

    /// The body only goes to the delivery log, so one that cannot be decompressed is kept as it came.
    private static func readableBody(of answer: HTTPClient.Answer) -> [UInt8] {
        let coding = answer.header("Content-Encoding").flatMap { ContentCoding(name: $0.lowercased()) }
        return (try? coding?.decode(answer.body, limitBytes: bodyLimitBytes)) ?? answer.body
    }

    private func urlToCall(_ url: String) -> String {
        guard !ownServers.isEmpty, let server = HTTPAddress(url)?.server else { return url }
        return ownServers.contains(server) ? HTTPClient.withoutTLS(url) : url
    }

    /// Throws if the server may not connect to the host of `url`. Every webhook and every redirect passes here.
    private func admit(_ url: String, of delivery: Delivery) async throws {
        let target = delivery.receiver == .executor ? nil : HTTPAddress(delivery.url)?.server
        guard let server = HTTPAddress(url)?.server else { return }
        if hosts.includes(server, forwardingTo: target) {
            guard hosts.dependsOnFullName(of: server, forwardingTo: target) else { return }
            // A second lookup, for the connection, could find another machine.
            guard let name = await server.fullName() else {
                throw HTTPClient.Failure.unanswered("its name is not known")
            }
            if WebhookHosts.isOfContainer(fullName: name) { return }
        }
        noteUnlisted(UnlistedHost(name: server.canonicalHost))
        throw DeliveryRequest.RequestError.unlisted(reason: hosts.refusal(of: server.canonicalHost))
    }

    /// Follows redirects and returns the final response. The time limit covers all requests together.
    private func follow(
        _ delivery: Delivery, within limit: Duration, _ redirects: inout [Redirect],
        onConnection: @escaping @Sendable () -> Void
    ) async throws -> Delivered {
        let clock = WallClock()
        var request = DeliveryRequest(delivery)
        for _ in 0..<Self.redirectLimit {
            try await admit(request.url, of: delivery)
            var sent = HTTPClient.Request(
                request.method, urlToCall(request.url), headers: request.headersOnTheWire, body: request.body,
                reading: Self.reading)
            // Both ends of a connection to a test package are ours. A redirect may lead to any other server.
            sent.keepsConnection = delivery.receiver == .handlerInTest && redirects.isEmpty
            sent.onConnection = onConnection
            let eventLoop = sent.keepsConnection ? MoveThread.current?.eventLoop : nil
            var answer = try await client.send(sent, within: limit - clock.uptime, on: eventLoop)
            if answer.header(SinkResponse.timeoutHeader) != nil { return Delivered(outcome: .timedOut) }
            // SwiftNIO does not trim trailing whitespace from header values.
            answer.headers = answer.headers.map { ($0.name, String($0.value.trimmingBlanks)) }
            guard let next = try request.following(status: answer.status, location: answer.header("Location")) else {
                return Delivered(
                    outcome: .answered(status: answer.status), headers: answer.headers,
                    body: Self.readableBody(of: answer))
            }
            let host = URLParts(next.url).address
            if delivery.allowsRedirect?(host) == false { throw DeliveryRequest.RequestError.withheld(host: host) }
            redirects.append(Redirect(status: answer.status, method: next.method, url: next.url))
            request = next
        }
        throw DeliveryRequest.RequestError.tooMany(limit: Self.redirectLimit)
    }
}
