import ArgumentParser
import ContractSuite
import Scheduler0Client
import Sockets

/// The options that give a server's URL and the credentials for it.
struct ContractTargetFlags: ParsableArguments {
    @Option(name: [.long, .customLong("url")], help: ArgumentHelp("The server's base URL.", valueName: "url"))
    var baseURL: String?

    @Option(help: ArgumentHelp("An API key.", valueName: "key"))
    var apiKey: String?

    @Option(help: ArgumentHelp("The API key's secret.", valueName: "secret"))
    var apiSecret: String?

    @Option(
        help: ArgumentHelp(
            "The API key's account ID. With any login, this option limits the run to that account.",
            valueName: "number"))
    var accountID: Int64?

    @Option(help: ArgumentHelp("The operator's user name.", valueName: "name"))
    var username: String?

    @Option(help: ArgumentHelp("The operator's password.", valueName: "password"))
    var password: String?

    @OptionGroup var connection: ConnectionFlags

    func target(_ environment: Environment) throws(CommandFailure) -> SuiteTarget {
        guard let url = baseURL ?? Self.variable("BASE_URL", environment) else {
            throw .cannotStart("--base-url is missing: the URL of the server, such as http://127.0.0.1:7070")
        }
        let isElsewhere = variablesAreForAnotherServer(environment)
        let (namesKey, namesOperator) = ((apiKey ?? apiSecret) != nil, (username ?? password) != nil)
        func variable(_ name: String, unless isOtherKind: Bool = false) -> String? {
            isElsewhere || isOtherKind ? nil : Self.variable(name, environment)
        }
        // The variables complete only the kind of login that an option names.
        let (onlyKey, onlyOperator) = (namesKey && !namesOperator, namesOperator && !namesKey)
        let remark = isElsewhere ? "; \(Self.ignoredVariables)" : ""
        let key = try pair(
            (apiKey ?? variable("API_KEY", unless: onlyOperator), "--api-key"),
            (apiSecret ?? variable("API_SECRET", unless: onlyOperator), "--api-secret"), remark)
        let login = try pair(
            (username ?? variable("USERNAME", unless: onlyKey), "--username"),
            (password ?? variable("PASSWORD", unless: onlyKey), "--password"), remark)
        if isElsewhere, key == nil, login == nil {
            throw .cannotStart(
                "no credentials: give --api-key, --api-secret and --account-id, or --username and --password\(remark)")
        }
        let dialer = try connection.dialer(for: url, environment)
        let varied = ["x-api-key", "x-secret-key", "x-account-id"] + (login == nil ? [] : ["authorization"])
        if let header = dialer.headers.first(where: { varied.contains($0.name.lowercased()) }) {
            throw .cannotStart("--header cannot set \(header.name): it carries the credentials for the Scheduler0 API")
        }
        var target = SuiteTarget(
            baseURL: url, key: key.map { (key: $0, secret: $1) },
            operatorLogin: login.map { (username: $0, password: $1) }, account: try account(variable("ACCOUNT_ID")),
            transport: HTTPTransport(dialer: dialer))
        target.staysInAccount = accountID != nil
        target.addedHeaders = dialer.headers
        return target
    }

    private static let ignoredVariables =
        "the login in the SCHEDULER0_* variables is not used, because SCHEDULER0_BASE_URL names another server"

    private static func variable(_ name: String, _ environment: Environment) -> String? {
        environment.variables["SCHEDULER0_\(name)"].flatMap { $0.isEmpty ? nil : $0 }
    }

    private func variablesAreForAnotherServer(_ environment: Environment) -> Bool {
        guard let baseURL, let theirs = Self.variable("BASE_URL", environment), theirs != baseURL else { return false }
        guard let given = HTTPAddress(baseURL)?.server, let other = HTTPAddress(theirs)?.server else { return true }
        return !given.isSameOrigin(as: other)
    }

    private func pair(
        _ first: (value: String?, flag: String), _ second: (value: String?, flag: String), _ remark: String
    ) throws(CommandFailure) -> (String, String)? {
        switch (first.value, second.value) {
        case (let first?, let second?): return (first, second)
        case (nil, nil): return nil
        case (_?, nil): throw .cannotStart("\(first.flag) needs \(second.flag)\(remark)")
        case (nil, _?): throw .cannotStart("\(second.flag) needs \(first.flag)\(remark)")
        }
    }

    private func account(_ variable: String?) throws(CommandFailure) -> Int64? {
        if let accountID { return accountID }
        guard let variable else { return nil }
        guard let number = Int64(variable) else {
            throw .cannotStart("SCHEDULER0_ACCOUNT_ID: '\(variable)' is not a number")
        }
        return number
    }
}
