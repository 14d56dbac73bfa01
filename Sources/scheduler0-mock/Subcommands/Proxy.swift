import ArgumentParser
import ContractProxy
import ContractReport
import Logging
import MockCore
import MockServer
import OpenAPIContract
import Sockets

/// `proxy`: passes traffic on to a server and checks it, until it is asked to stop.
struct Proxy: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "proxy",
        abstract: "Forward traffic to a server and validate it against the OpenAPI document.",
        discussion: """
            The response header X-Contract-Violations counts the violations in the request and the response.
            JSON bodies of up to 8 MiB are validated, after decoding gzip and deflate. For other bodies only the \
            status and headers are validated.
            The report so far is at /__proxy/report (?format=json, html, junit, text or github).
            Exit codes: 0 no contract violation, 1 at least one, 2 usage or start-up error.
            """)

    @Option(name: [.long, .customLong("url")], help: ArgumentHelp("The server's base URL.", valueName: "url"))
    var target: String?

    @Option(
        help: ArgumentHelp(
            "The address to listen on; port 0 picks a free port. (default: 127.0.0.1:7071)", valueName: "host:port")
    )
    var listen: ListenAddress?

    @Flag(help: "Replace a response that violates the contract with a 502 that describes the violation.")
    var errors = false

    @Flag(help: "Also fail when a request violates the contract.")
    var strictRequests = false

    @OptionGroup var ignored: IgnoredInputFlags

    @Option(help: ArgumentHelp("Timeout for each response. (default: 60)", valueName: "seconds"))
    var timeout: Seconds?

    @Option(
        help: ArgumentHelp(
            "Maximum number of findings kept in full; the rest are only counted. (default: 200)",
            valueName: "number"))
    var keep: Count?

    @Option(
        help: ArgumentHelp(
            "Exit 1 if less than this percentage of the documented statuses was seen.", valueName: "percent"))
    var minCoverage: Percentage?

    @Option(
        help:
            "Fail on the real server's known deviations (documented) or only list them (server). (default: documented)")
    var profile: Profile?

    @OptionGroup var profileFile: ProfileFileFlags

    @OptionGroup var connection: ConnectionFlags

    @OptionGroup var document: DocumentFlags

    @OptionGroup var reports: ReportFlags

    @OptionGroup(title: "Log")
    var log: LogFlags

    func run() throws {
        let environment = Environment.ofProcess
        let options = try options(environment)
        let destinations = try reports.destinations(environment)
        DescriptorLimit.raise()
        let report = try waitFor {
            let proxy: RunningProxy
            do {
                proxy = try await ValidatingProxy.start(options)
            } catch {
                throw CommandFailure.cannotStart("\(error)")
            }
            StopRequest.handle { _ in _ = Task { try await proxy.stop() } }
            Standard.output.write("scheduler0-mock proxying \(proxy.baseURL) to \(options.target.text)\n")
            try await proxy.waitUntilStopped()
            return proxy.report
        }
        try ReportFlags.write(report, to: destinations, environment)
        let verdictLine = TerminalReport(report).verdict
        if report.hasFailed { throw CommandFailure.checkFailed("proxy: \(verdictLine)") }
        Standard.error.write("scheduler0-mock: proxy: \(verdictLine)\n")
    }

    private func options(_ environment: Environment) throws(CommandFailure) -> ProxyOptions {
        guard let text = try environment.value(target, "target") else {
            throw .cannotStart("--target is missing: the base URL of the server, such as http://127.0.0.1:7070")
        }
        let target: ProxyTarget
        do { target = try ProxyTarget(parsing: text) } catch { throw .cannotStart("--target: \(error)") }
        let (contract, source) = try document.document(environment)
        for part in contract.findings {
            Standard.error.write("scheduler0-mock: proxy: not checked: \(PlainText.oneLine(part.description))\n")
        }
        let clock = WallClock()
        var options = ProxyOptions(
            target: target, document: contract, documentSource: source,
            logger: try log.logger(environment, default: .warning), wall: { clock.now })
        if let value = try environment.value(listen, "listen") {
            (options.host, options.port) = (value.host, value.port)
        }
        if let value = try environment.value(timeout, "timeout") { options.timeout = value.duration }
        if let value = try environment.value(keep, "keep") { options.findingLimit = value.number }
        options.minimumCoverage = try environment.value(minCoverage, "min-coverage")?.number
        options.location = try document.location(environment)
        options.dialer = try connection.dialer(for: target.text, environment)
        options.answersErrors = try environment.isSet(errors, "errors")
        options.strictRequests = try environment.isSet(strictRequests, "strict-requests")
        options.failsOnIgnored = try ignored.fails(environment)
        let file = try profileFile.read(environment)
        let profile = try environment.value(profile, "profile") ?? file?.profile
        options.knownDeviations = KnownDeviation.ofExchanges { file?.quirks[$0] ?? (profile == .server) }
        return options
    }
}
