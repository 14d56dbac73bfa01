import Sockets

/// The hosts that a server's webhooks may reach. They are fixed at its start, so nothing in a world can widen them.
package struct WebhookHosts: Sendable {
    package struct EntryError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let thisMachine = ["localhost", "127.0.0.0/8", "::/127", "0.0.0.0"].map(HostPattern.listed)

    /// The entries as they were given, or nil if there is no list and every host is called.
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

    /// Whether the server is this machine or on the list.
    func includes(_ server: HTTPAddress.Server) -> Bool { patterns.contains { $0.covers(server) } }

    /// Why a webhook for this host is not sent.
    func refusal(of host: String) -> String {
        let reason = "not sent to \(host), which is not in --webhook-hosts"
        guard let ending = host.split(separator: ".").last, patterns.contains(.name(String(ending))) else {
            return reason
        }
        return "\(reason); \(ending) lists only the host of that name, and .\(ending) lists the whole domain"
    }

    /// Whether this allows no host that `other` lacks.
    func isWithin(_ other: WebhookHosts) -> Bool {
        (entries ?? ["*"]).map(HostPattern.listed).allSatisfy { own in other.patterns.contains { $0.covers(own) } }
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
