import ArgumentParser
import ContractSuite
import MockCore
import MockServer
import Scheduler0MockUserInput
import Sockets

/// The options with which `contract` receives the webhooks of its jobs.
struct WebhookFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Receive the jobs' webhooks at this address and check them; port 0 picks a free port.",
            valueName: "host:port"))
    var webhookListen: ListenAddress?

    @Option(
        help: ArgumentHelp(
            "The URL at which the server reaches that listener. (default: http://HOST:PORT)", valueName: "url"))
    var webhookURL: String?

    /// Starts the listener. It returns nil if no webhooks are to be received.
    ///
    /// - Parameter isNeeded: Whether the run includes the scenario `webhooks`.
    func listen(_ environment: Environment, isNeeded: Bool) throws -> (inbox: WebhookInbox, listener: Listener)? {
        let url = try environment.value(webhookURL, "webhook-url").map { try BaseURL($0, option: "--webhook-url") }
        guard let address = try environment.value(webhookListen, "webhook-listen") else {
            guard url == nil else { throw CommandFailure.cannotStart("--webhook-url needs --webhook-listen HOST:PORT") }
            return nil
        }
        guard url != nil || !["0.0.0.0", "::"].contains(address.host) else {
            throw CommandFailure.cannotStart(
                "--webhook-listen: a server cannot call \(address.host); give this machine's address in --webhook-url")
        }
        guard isNeeded else {
            Standard.error.write("scheduler0-mock: --webhook-listen has no effect without the scenario webhooks\n")
            return nil
        }
        return try waitFor {
            do {
                let listener = try await Listener.bind(
                    .tcp(host: address.host, port: address.port), connectionLimit: WireLimits().connections)
                let bound = Listener.Address.tcp(host: address.host, port: listener.port)
                let inbox = WebhookInbox(baseURL: url?.withLogin ?? "http://\(bound)")
                // No request is a state document, which the mock's own listener would buffer in a file.
                var limits = WireLimits()
                limits.stateBytes = limits.bodyBytes
                try await listener.serve(limits: limits) { request in
                    let status = inbox.receive(
                        method: request.sentMethod, target: request.target, headers: request.headers, body: request.body
                    )
                    return HTTPResponse(status: status, headers: inbox.headers(for: status), body: .empty)
                } onOversized: { head in
                    inbox.receive(method: head.sentMethod, target: head.target, headers: head.headers, body: nil)
                }
                return (inbox, listener)
            } catch {
                throw CommandFailure.cannotStart("--webhook-listen: \(error)")
            }
        }
    }
}
