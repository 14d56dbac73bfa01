import HTTPSyntax
import MockCore
import MockServer
import WireJSON

/// The environment of a command that runs against a server of ours.
enum ExecEnvironment {
    /// This process's variables, with the server's address and credentials. A seed without a credential leaves the key
    /// and the secret out.
    static func variables(
        _ server: RunningServer, _ options: ServerOptions, _ environment: Environment
    ) throws -> [String: String] {
        var variables = environment.variables
        variables["SCHEDULER0_BASE_URL"] = server.baseURL
        variables["SCHEDULER0_USERNAME"] = options.world.operatorUsername
        variables["SCHEDULER0_PASSWORD"] = options.world.operatorPassword
        // The option overrides the variable for the tests too, which compare their list with the server's.
        variables[Environment.variable(for: "webhook-hosts")] = options.webhookHosts?.joined(separator: ",")
        // The official command-line client refuses to write without an actor.
        if variables["SCHEDULER0_ACTOR"]?.isEmpty != false { variables["SCHEDULER0_ACTOR"] = "scheduler0-mock" }
        let login = try waitFor { try await server.world().call("GET", "login") }
        if let id = login["accountId"]?.intValue { variables["SCHEDULER0_ACCOUNT_ID"] = String(id) }
        if let key = login["apiKey"]?.stringValue { variables["SCHEDULER0_API_KEY"] = key }
        if let secret = login["apiSecret"]?.stringValue { variables["SCHEDULER0_API_SECRET"] = secret }
        if let host = URLParts(server.baseURL).host { exempt(host, fromProxiesOf: &variables) }
        return variables
    }

    /// Adds the host to `no_proxy` and `NO_PROXY`. Clients prefer one or the other, so one that is unset inherits the
    /// other's list.
    private static func exempt(_ host: String, fromProxiesOf variables: inout [String: String]) {
        let given = variables.filter { !$0.value.isEmpty }
        for (name, other) in [("no_proxy", "NO_PROXY"), ("NO_PROXY", "no_proxy")] {
            let list = given[name] ?? given[other]
            // `*` means all hosts only when it stands alone.
            variables[name] = list == "*" ? list : list.map { "\($0),\(host)" } ?? host
        }
    }
}
