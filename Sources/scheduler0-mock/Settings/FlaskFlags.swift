import ArgumentParser
import MockCore
import WireJSON

/// The options that configure the Flask-APScheduler API.
struct FlaskFlags: ParsableArguments {
    @Option(help: ArgumentHelp("The time zone of the Flask-APScheduler scheduler. (default: UTC)", valueName: "zone"))
    var flaskTimezone: String?

    @Option(
        help: ArgumentHelp("Require this HTTP Basic login for the Flask-APScheduler API.", valueName: "user:password"))
    var flaskAuth: String?

    func apply(to options: inout WorldOptions, _ environment: Environment) throws(CommandFailure) {
        let flags = [("flask-timezone", "flaskTimezone", flaskTimezone), ("flask-auth", "flaskAuth", flaskAuth)]
        for (flag, setting, given) in flags {
            guard let value: String = try environment.value(given, flag) else { continue }
            do throws(ControlError) { try options.choose([setting: .string(value)]) } catch {
                throw .cannotStart("--\(flag): \(error.error); \(error.hint)")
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
        let listed: String = try environment.value(nil, "allowed-origin") ?? ""
        var origins: Set<String> = []
        for text in allowedOrigin.isEmpty ? listed.split(separator: ",").map(String.init) : allowedOrigin {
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
