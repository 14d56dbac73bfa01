import ArgumentParser
import MockCore

/// The options that configure the Flask-APScheduler API.
struct FlaskFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp("The path prefix of the Flask-APScheduler API. (default: /scheduler)", valueName: "path"))
    var flaskPrefix: String?

    @Option(help: ArgumentHelp("The time zone of the Flask-APScheduler scheduler. (default: UTC)", valueName: "zone"))
    var flaskTimezone: String?

    @Option(
        help: ArgumentHelp("Require this HTTP Basic login for the Flask-APScheduler API.", valueName: "user:password"))
    var flaskAuth: String?

    @Option(
        help: ArgumentHelp(
            "Flask-APScheduler's job defaults, such as max_instances=3,coalesce=false.", valueName: "name=value,…"))
    var flaskJobDefaults: String?

    @Option(help: ArgumentHelp("Flask-APScheduler's job stores besides default.", valueName: "name,…"))
    var flaskJobStores: String?

    @Option(help: ArgumentHelp("Flask-APScheduler's executors besides default.", valueName: "name,…"))
    var flaskExecutors: String?

    func apply(to options: inout WorldOptions, _ environment: Environment) throws(CommandFailure) {
        let flags = [
            ("flask-prefix", "flaskPrefix", flaskPrefix), ("flask-timezone", "flaskTimezone", flaskTimezone),
            ("flask-auth", "flaskAuth", flaskAuth), ("flask-job-defaults", "flaskJobDefaults", flaskJobDefaults),
            ("flask-job-stores", "flaskJobStores", flaskJobStores),
            ("flask-executors", "flaskExecutors", flaskExecutors),
        ]
        for (flag, setting, given) in flags {
            guard let value: String = try environment.value(given, flag) else { continue }
            do throws(ControlError) { try options.choose(SettingText.settings(setting, value)) } catch {
                let source = given == nil ? Environment.variable(for: flag) : "--\(flag)"
                throw .cannotStart("\(source): \(error.error); \(error.hint)")
            }
        }
    }
}

/// The option that opens the Flask-APScheduler API to web pages.
struct OriginFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp("Let web pages of this origin call the Flask-APScheduler API. Repeatable.", valueName: "url")
    )
    var allowedOrigin: [String] = []

    /// The origins as browsers send them: in lower case, without a trailing slash or a default port.
    func origins(_ environment: Environment) throws(CommandFailure) -> Set<String> {
        var origins: Set<String> = []
        for text in try environment.list(allowedOrigin, "allowed-origin") {
            let form = #/(?:(https?)://)?([a-z0-9._\-]+|\[[0-9a-f:]+\])(:[0-9]{1,5})?/?/#
            guard let match = text.lowercased().wholeMatch(of: form) else {
                throw .cannotStart("--allowed-origin: '\(text)' is not an origin such as http://localhost:5173")
            }
            let (scheme, port) = (String(match.1 ?? "http"), String(match.3 ?? ""))
            let isDefaultPort = ["http:80", "https:443"].contains(scheme + port)
            origins.insert("\(scheme)://\(match.2)\(isDefaultPort ? "" : port)")
        }
        return origins
    }
}
