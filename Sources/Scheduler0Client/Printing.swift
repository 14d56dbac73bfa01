import HTTPSyntax

// Clients are often printed in logs and in failed expectations, so their descriptions hide secrets. `dump` and Swift
// Testing read a value's mirror instead, so the mirrors hide them too.

extension Authentication: CustomStringConvertible, CustomReflectable {
    /// The kind of login, without keys, secrets and passwords.
    public var description: String {
        switch self {
        case .none: "none"
        case .key: "key(***, secret: ***)"
        case .operator(let username, _): "operator(username: \(username), password: ***)"
        case .operatorActing(_, let username, _): "operatorActing(as: ***, username: \(username), password: ***)"
        }
    }

    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Scheduler0: CustomReflectable {
    /// The settings, without the transport and without a login in the base URL.
    public var customMirror: Mirror {
        var url = URLParts(baseURL)
        url.authority = url.hostAndPort
        return Mirror(
            self,
            children: [
                "baseURL": url.origin + url.path, "authentication": authentication, "account": account as Any,
                "timeout": timeout, "retries": retries, "redirectLimit": redirectLimit,
            ], displayStyle: .struct)
    }
}

extension HeaderField: CustomReflectable {
    private static let secretNames = [
        "authorization", "x-api-key", "x-secret-key", "x-act-as-api-key", "x-webhook-secret", "set-cookie",
    ]

    /// Hides credentials, a webhook's secret and a response's cookies.
    public var customMirror: Mirror {
        let isSecret = Self.secretNames.contains(name.lowercased())
        return Mirror(self, children: ["name": name, "value": isSecret ? "***" : value], displayStyle: .struct)
    }
}
