import ArgumentParser
import MockCore
import MockServer
import Scheduler0MockUserInput

/// How the server and the application reach each other; `serve`, `exec` and `sweep` share these options.
struct NetworkFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The hosts besides this machine that webhooks may reach, separated by commas; * allows all. "
                + "(default: this machine's containers)", valueName: "list"))
    var webhookHosts: [String] = []

    @Option(
        help: ArgumentHelp(
            "Send all webhooks to this origin or local port, keeping their path and query.", valueName: "url"))
    var forwardTo: String?

    @Option(
        help: ArgumentHelp(
            "With --forward-to, your handler's path for the sample executor 456, such as /hooks/due.", valueName: "path"
        ))
    var forwardPath: String?

    @OptionGroup var trust: TrustFlags

    @OptionGroup var cors: OriginFlags

    func apply(to options: inout ServerOptions, _ environment: Environment) throws(CommandFailure) {
        options.caFile = try trust.path(environment)
        options.allowedOrigins = try cors.origins(environment)
        let hosts = webhookHosts.isEmpty ? nil : webhookHosts.joined(separator: ",")
        if let list = try environment.value(hosts, "webhook-hosts") {
            do { options.webhookHosts = try WebhookHosts.entries(in: list) } catch {
                let source = hosts == nil ? Environment.variable(for: "webhook-hosts") : "--webhook-hosts"
                throw .cannotStart("\(source): \(error)")
            }
        }
        if let url = try environment.value(forwardTo, "forward-to") {
            guard options.world.deliveries == .live else {
                throw .cannotStart("--forward-to has no effect with --deliveries simulated")
            }
            let isPort = url.contains(/^\d{1,5}(\/|$)/)
            let base: BaseURL
            do { base = try BaseURL(url.contains(":/") ? url : "http://\(isPort ? "localhost:" : "")\(url)") } catch {
                throw .cannotStart("--forward-to: \(error)")
            }
            options.world.forwardTo = base.withLogin
        }
        if let path = try environment.value(forwardPath, "forward-path") {
            guard options.world.forwardTo != nil else { throw .cannotStart("--forward-path needs --forward-to") }
            guard path.hasPrefix("/") else {
                throw .cannotStart("--forward-path: \"\(path)\" must start with a slash, as in /hooks/due")
            }
            options.world.forwardPath = path
        }
    }
}
