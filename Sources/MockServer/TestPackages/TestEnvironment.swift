import MockCore
import Scheduler0MockUserInput
import Sockets
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The options that apply to all tests of a run, from its environment variables and its runner's command line.
struct TestEnvironment: Sendable {
    /// The variables that every test package obeys.
    enum Variable: String, CaseIterable {
        case url = "URL"
        case token = "TOKEN"
        case binary = "BINARY"
        case api = "API"
        case save = "SAVE"
        case profileFile = "PROFILE_FILE"
        case profile = "PROFILE"
        case executionQuota = "EXECUTION_QUOTA"
        case webhookTimeout = "WEBHOOK_TIMEOUT"
        case webhookHosts = "WEBHOOK_HOSTS"
        case faults = "FAULTS"
        case flaskPrefix = "FLASK_PREFIX"
        case flaskTimezone = "FLASK_TIMEZONE"
        case flaskAuth = "FLASK_AUTH"
        case flaskJobDefaults = "FLASK_JOB_DEFAULTS"
        case flaskJobStores = "FLASK_JOB_STORES"
        case flaskExecutors = "FLASK_EXECUTORS"
        case strict = "STRICT"
        case failOnIgnored = "FAIL_ON_IGNORED"
        case failOnHazards = "FAIL_ON_HAZARDS"
        case failOnUnused = "FAIL_ON_UNUSED"
        case acceptDifference = "ACCEPT_DIFFERENCE"
        case keepVariables = "KEEP_VARIABLES"

        var name: String { MockVariables.prefix + rawValue }
    }

    private static let settingNames: [(variable: Variable, setting: String)] = [
        (.profile, "profile"), (.executionQuota, "executionQuota"), (.webhookTimeout, "webhookTimeout"),
        (.flaskPrefix, "flaskPrefix"), (.flaskTimezone, "flaskTimezone"), (.flaskAuth, "flaskAuth"),
        (.flaskJobDefaults, "flaskJobDefaults"), (.flaskJobStores, "flaskJobStores"),
        (.flaskExecutors, "flaskExecutors"),
    ]

    /// The description of the server that `exec` or `sweep` passes in SCHEDULER0_EXEC.
    let exec: JSON?
    /// The API that strict mode and the reports check.
    private(set) var api = APIName.standard
    private let variables: [String: String]
    private let commandLine: [String: String]
    private let encodedProfileFile: String?

    init(_ body: ControlValues) throws(ControlError) {
        variables = Self.nonEmptyStrings(body.json["environment"])
        commandLine = Self.nonEmptyStrings(body.json["commandLine"])
        encodedProfileFile = body.text("profileFile")
        do { exec = try variables["SCHEDULER0_EXEC"].map { try JSON.parse($0) } } catch {
            throw ControlError(
                status: 400, error: "SCHEDULER0_EXEC was not set by `scheduler0-mock exec`", hint: "unset it")
        }
        api = try chosenAPI()
    }

    /// As with settings, the runner's command line overrides the option of `exec`, which overrides the variable.
    private func chosenAPI() throws(ControlError) -> APIName {
        let name = Variable.api.name
        guard let text = commandLine[name] ?? exec?["api"]?.stringValue ?? variables[name] else { return .standard }
        guard let api = APIName(rawValue: text) else {
            throw ControlError(
                status: 400, error: "\(name): unknown API \"\(text)\"",
                hint: "expected one of \(APIName.allCases.map(\.rawValue).joined(separator: ", "))")
        }
        return api
    }

    private static func nonEmptyStrings(_ object: JSON?) -> [String: String] {
        let pairs = (object?.objectValue ?? [:]).map { ($0.key, $0.value.plainText) }
        return Dictionary(pairs) { $1 }.filter { !$0.value.isEmpty }
    }

    subscript(variable: Variable) -> String? { commandLine[variable.name] ?? variables[variable.name] }

    /// A misspelt value is an error, because it must not turn a check off.
    func isOn(_ variable: Variable) throws(ControlError) -> Bool {
        guard let value = self[variable] else { return false }
        if ["1", "true", "yes", "on"].contains(value.lowercased()) { return true }
        if ["0", "false", "no", "off"].contains(value.lowercased()) { return false }
        throw ControlError(
            status: 400, error: "\(variable.name) must be 1 or 0, not \"\(value)\"",
            hint: "true, yes, on, false, no and off work too")
    }

    /// This is nil if the run has switched strict mode neither on nor off.
    var isStrict: Bool? {
        get throws(ControlError) {
            if commandLine[Variable.strict.name] == nil, exec?["strict"] == true { return true }
            return self[.strict] == nil ? nil : try isOn(.strict)
        }
    }

    var acceptedDifferences: [String] {
        let listed = (self[.acceptDifference] ?? "").split { $0 == "," || $0.isWhitespace }
        return listed.map(String.init) + (exec?.strings("acceptDifferences") ?? [])
    }

    /// The faults that are on in every test's world. Those that `exec` has read are on already.
    func faults() throws(ControlError) -> [String] {
        let name = Variable.faults.name
        guard let list = self[.faults], !wasReadByExec(name) else { return [] }
        do { return try FaultEntry.names(in: list) } catch {
            throw ControlError(status: 400, error: "\(name): \(error.error)", hint: error.hint)
        }
    }

    /// Throws if the run has a list of webhook hosts, and the server would call a host beyond it.
    func check(_ hosts: WebhookHosts) throws(ControlError) {
        guard let list = self[.webhookHosts] else { return }
        let name = Variable.webhookHosts.name
        let wanted: WebhookHosts
        do { wanted = try WebhookHosts(WebhookHosts.entries(in: list)) } catch {
            throw ControlError(status: 400, error: "\(name): \(error)", hint: "localhost allows only this machine")
        }
        if hosts.isWithin(wanted) { return }
        let allowed = hosts.entries.map { "allows \($0.joined(separator: ","))" } ?? "has no such list"
        let option = "--webhook-hosts '\((wanted.entries ?? []).joined(separator: ","))'"
        throw ControlError(
            status: 409, error: "the tests limit their webhook hosts, but their server \(allowed)",
            hint: exec == nil
                ? "a server reads the list when it starts; start it with \(option), or set the variable before the run"
                : "give \(option) to `scheduler0-mock exec` or `sweep`")
    }

    /// Throws if an application that reads the connection variables would call another machine than the mock's.
    func checkBaseURL(mockHost: String?) throws(ControlError) {
        guard let url = variables[MockVariables.baseURL], try !isOn(.keepVariables) else { return }
        let server = HTTPAddress(url.contains("://") ? url : "http://\(url)")?.server
        let mock = mockHost.flatMap { HTTPAddress("http://\($0)")?.server }
        guard let server, !WebhookHosts.isThisMachine(server), server.canonicalHost != mock?.canonicalHost else {
            return
        }
        throw ControlError(
            status: 409,
            error: "\(MockVariables.baseURL) names \(server.canonicalHost), so this test could reach a real server",
            hint:
                "unset it for the tests, also in a .env file that they load, or run them under `scheduler0-mock exec`; "
                + "if they need that URL, set \(Variable.keepVariables.name)=1")
    }

    /// Whether the server outlives the run, so that a failed test's world can be inspected afterwards.
    var hasExternalServer: Bool { exec == nil && self[.url] != nil }

    /// Where a package saves the recording of a failed test. `exec` and `sweep` save their own.
    var recordingFolder: String? { wasReadByExec(Variable.save.name) ? nil : self[.save] }

    /// A script between `exec` and the test runner can set variables that `exec` has never seen.
    private func wasReadByExec(_ name: String) -> Bool {
        commandLine[name] == nil && exec?["variables"]?[name]?.stringValue == variables[name]
    }

    // MARK: Settings

    /// The layers of settings, weakest first: the variables, the options of `exec`, the runner's command line.
    func settings() throws(ControlError) -> [JSON] {
        let weakest = variables.filter { commandLine[$0.key] == nil && !wasReadByExec($0.key) }
        return [try settings(in: weakest), exec?["settings"] ?? [:], try settings(in: commandLine)]
    }

    private func settings(in source: [String: String]) throws(ControlError) -> JSON {
        var layers: [JSON] = []
        if let path = source[Variable.profileFile.name] {
            layers.append(try validated(try profileFile(path), from: path))
        }
        for (variable, setting) in Self.settingNames {
            guard let text = source[variable.name] else { continue }
            layers.append(try validated(SettingText.settings(setting, text), from: variable.name))
        }
        return SettingsLayers.resolve(layers)
    }

    /// The package sends the file's bytes, since the server may run on another machine.
    private func profileFile(_ path: String) throws(ControlError) -> JSON {
        guard let data = encodedProfileFile.flatMap({ Data(base64Encoded: $0) }) else {
            throw ControlError(
                status: 400, error: "\(Variable.profileFile.name): cannot read \(path)",
                hint: "a relative path starts in the folder that the test runs in")
        }
        do { return try InputFile(bytes: Array(data), name: path, kind: .profile).json() } catch {
            throw ControlError(status: 400, error: "\(error)", hint: #"for example {"profile": "server"}"#)
        }
    }

    private func validated(_ settings: JSON, from source: String) throws(ControlError) -> JSON {
        var options = WorldOptions()
        do { try options.choose(settings) } catch {
            throw ControlError(status: 400, error: "\(source): \(error.error)", hint: error.hint)
        }
        return options.chosenSettings
    }

    // MARK: Variables without effect

    var warnings: [String] {
        variables.sorted { $0.key < $1.key }.compactMap { name, value in
            // The test for a link compiles a regular expression, so it comes last.
            guard name.hasPrefix(MockVariables.prefix), let reason = whyIgnored(name),
                !MockVariables.isServiceLink(name, value)
            else { return nil }
            return "\(name) is ignored: \(reason)"
        }
    }

    private func whyIgnored(_ name: String) -> String? {
        if name == MockVariables.prefix + "SYNC_TIME" {
            return
                "only pytest reads it; Node has the option syncTime, and other tests give the application the world's time"
        }
        if name == Variable.url.name, let exec, exec["url"]?.stringValue != variables[name] {
            return "under exec and sweep, tests use that command's server"
        }
        let known = Variable.allCases.map(\.name)
        if known.contains(name) || wasReadByExec(name) { return nil }
        let word = String(name.dropFirst(MockVariables.prefix.count))
        if let guess = Spelling.nearest(to: word, among: Variable.allCases.map(\.rawValue)) {
            return "did you mean \(MockVariables.prefix)\(guess)?"
        }
        return "tests do not read it; give options of the server or of reports to `scheduler0-mock exec`"
    }
}

extension JSON {
    /// The strings in a field that is a list.
    func strings(_ field: String) -> [String] { self[field]?.arrayValue?.compactMap(\.stringValue) ?? [] }
}
