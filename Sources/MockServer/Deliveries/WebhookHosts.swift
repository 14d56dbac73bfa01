import Sockets

/// The hosts that a server's webhooks may reach. They are fixed at its start, so nothing in a world can widen them.
package struct WebhookHosts: Sendable {
    package struct EntryError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let thisMachine = ["localhost", "127.0.0.0/8", "::/127", "0.0.0.0"].map(HostPattern.init)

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
        if let wrong = entries?.first(where: { !HostPattern($0).isWellFormed }) {
            // What precedes an @ may be a password, and a query may hold a token.
            let masked = (wrong.lastIndex(of: "@").map { "***" + wrong[$0...] } ?? wrong).prefix { $0 != "?" }
            throw EntryError(
                description: "\(masked.debugDescription) is not a host; give a name without a scheme, port or path, "
                    + "such as shop.example (which includes its subdomains), an IP address, a block such as "
                    + "10.0.0.0/8, or *")
        }
        patterns += ((entries ?? []) + implied.filter { $0 != "*" }).map(HostPattern.init)
    }

    /// Whether the server is this machine or on the list.
    func includes(_ server: HTTPAddress.Server) -> Bool { patterns.contains { $0.covers(server) } }

    /// Whether this allows no host that `other` lacks.
    func isWithin(_ other: WebhookHosts) -> Bool {
        (entries ?? ["*"]).map(HostPattern.init).allSatisfy { own in other.patterns.contains { $0.covers(own) } }
    }
}

extension HostPattern {
    /// A name must not end in a number, because a resolver would read it as an address.
    fileprivate var isWellFormed: Bool {
        guard case .domain(let name) = self else { return true }
        let lastLabel = name.split(separator: ".").last ?? ""
        return name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) }
            && !lastLabel.allSatisfy(\.isNumber)
    }
}
