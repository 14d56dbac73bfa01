import Sockets

/// The hosts that a server's webhooks may reach. They are fixed at its start, so nothing in a world can widen them.
package struct WebhookHosts: Sendable {
    package struct EntryError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let thisMachine = ["localhost", "127.0.0.0/8", "::/127", "0.0.0.0"].map(HostPattern.listed)

    /// The entries as they were given, or nil if there is no list.
    let entries: [String]?
    private var patterns = Self.thisMachine

    /// The entries of a list, which commas or white space separate.
    package static func entries(in list: String) throws(EntryError) -> [String] {
        let entries = list.split { $0 == "," || $0.isWhitespace }.map(String.init)
        if entries.isEmpty { throw EntryError(description: "the list is empty; localhost allows only this machine") }
        _ = try WebhookHosts(entries)
        return entries
    }

    init() { entries = nil }

    /// - Parameter implied: The hosts that count as listed: the server's own, and that of `--forward-to`.
    init(_ entries: [String]?, implied: [String] = []) throws(EntryError) {
        self.entries = entries
        if let wrong = entries?.first(where: { !HostPattern.listed($0).isWellFormed }) {
            // What precedes an @ may be a password, and a query may hold a token.
            let masked = (wrong.lastIndex(of: "@").map { "***" + wrong[$0...] } ?? wrong).prefix { $0 != "?" }
            throw EntryError(
                description: "\(masked.debugDescription) is not a host; give a name without a scheme, port or path, "
                    + "such as shop.example (which includes its subdomains), an IP address, a block such as "
                    + "10.0.0.0/8, or *")
        }
        patterns += ((entries ?? []) + implied.filter { $0 != "*" }).map(HostPattern.listed)
    }

    static func isThisMachine(_ server: HTTPAddress.Server) -> Bool { thisMachine.contains { $0.covers(server) } }

    /// Whether the server is this machine or on the list.
    ///
    /// Without a list, this machine's containers count too, and so does the host to which the world forwards.
    func includes(_ server: HTTPAddress.Server, forwardingTo target: HTTPAddress.Server? = nil) -> Bool {
        if patterns.contains(where: { $0.covers(server) }) { return true }
        return entries == nil && (server.isContainer || server.canonicalHost == target?.canonicalHost)
    }

    /// Whether the server is included only as a container, although a search domain may complete its name.
    func dependsOnFullName(of server: HTTPAddress.Server, forwardingTo target: HTTPAddress.Server?) -> Bool {
        entries == nil && server.isContainer && !server.host.contains(".")
            && server.canonicalHost != target?.canonicalHost && !patterns.contains { $0.covers(server) }
    }

    /// Compose leaves a service's name as it is, and Podman adds a domain of its own.
    static func isOfContainer(fullName: String) -> Bool { !fullName.contains(".") || fullName.hasSuffix(".dns.podman") }

    /// Why a webhook for this host is not sent, and how to allow it.
    func refusal(of host: String) -> String {
        guard entries != nil else {
            return "not sent to \(host), which is another machine; to allow it, use --webhook-hosts \(host) "
                + "or SCHEDULER0_MOCK_WEBHOOK_HOSTS=\(host)"
        }
        let reason = "not sent to \(host), which is not in --webhook-hosts"
        guard let ending = host.split(separator: ".").last, patterns.contains(.name(String(ending))) else {
            return "\(reason); to allow it, add it there or to SCHEDULER0_MOCK_WEBHOOK_HOSTS"
        }
        return "\(reason); \(ending) lists only the host of that name, and .\(ending) lists the whole domain"
    }

    /// Whether this allows no host that `other` lacks. Without a list, a world can forward to any host.
    func isWithin(_ other: WebhookHosts) -> Bool {
        (entries ?? ["*"]).map(HostPattern.listed).allSatisfy { own in other.patterns.contains { $0.covers(own) } }
    }
}

extension HTTPAddress.Server {
    /// Whether it is a name without a dot, as a service of Compose has, or a container's name for its machine.
    fileprivate var isContainer: Bool {
        let isPlainName = host.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
        return isPlainName && address == nil
            || ["host.docker.internal", "host.containers.internal"].contains(canonicalHost)
    }
}

extension HostPattern {
    /// The top-level names under which no public host can be registered.
    private static let privateDomains: Set = [
        "localhost", "test", "example", "invalid", "local", "internal", "lan", "home", "corp", "svc",
    ]

    /// Reads an entry as `no_proxy` does, except that a name without a dot covers only itself. A service can have the
    /// name of a public domain, as `app` and `dev` do.
    fileprivate static func listed(_ entry: String) -> HostPattern {
        let pattern = HostPattern(entry)
        guard case .domain(let name) = pattern, !entry.dropLast().contains("."), !privateDomains.contains(name) else {
            return pattern
        }
        return .name(name)
    }

    /// A name must not end in a number, because a resolver would read it as an address.
    fileprivate var isWellFormed: Bool {
        switch self {
        case .everything, .network: return true
        case .name(let name), .domain(let name):
            let lastLabel = name.split(separator: ".").last ?? ""
            return name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) }
                && !lastLabel.allSatisfy(\.isNumber)
        }
    }
}
