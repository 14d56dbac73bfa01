import MockServer

extension ServerOptions {
    /// Decides who may use the control API, from the options of `serve` or else from their variables.
    mutating func limitAccess(
        _ environment: Environment, noAdmin: Bool = false, adminToken: String? = nil, hosts: [String] = []
    ) throws(CommandFailure) {
        let entries = try environment.list(hosts, "allowed-host").flatMap(Environment.items)
        for entry in entries {
            // The colons of an IPv6 address do not start a port.
            let name = entry.contains("::") ? entry : Self.hostName(in: entry)
            if name.wholeMatch(of: #/[^.*\s][^*\s]*/#) != nil {
                allowedHosts.insert(name)
            } else {
                Standard.error.write(
                    "scheduler0-mock: warning: --allowed-host: '\(entry)' matches no request; "
                        + "give one whole name, such as mock.example.com\n")
            }
        }
        let token = try environment.value(adminToken, "admin-token")
        if try environment.isSet(noAdmin, "no-admin") {
            admin = .nobody
        } else if let token {
            guard !token.isEmpty else { throw .cannotStart("--admin-token: the token is empty") }
            admin = .token(token)
        }
    }
}
