import ArgumentParser
import MockServer
import Scheduler0MockUserInput

/// The options of `healthcheck` and `wait`.
struct TargetFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The server's base URL. (default: http://127.0.0.1:7070, or the port in SCHEDULER0_MOCK_PORT)",
            valueName: "url"))
    var url: String?

    @Flag(help: "Check that the mock itself is up, even if a fault makes the mocked API unhealthy.")
    var ignoreFaults = false

    func probe(_ environment: Environment) throws(CommandFailure) -> HealthProbe {
        let url = try BaseURL(environment.value(url, "url") ?? environment.localServerURL, option: "--url").root
        guard var probe = HealthProbe(baseURL: url) else {
            throw .cannotStart("--url: '\(url)' is not an http or https URL")
        }
        probe.ignoresFaults = try environment.isSet(ignoreFaults, "ignore-faults")
        return probe
    }
}
