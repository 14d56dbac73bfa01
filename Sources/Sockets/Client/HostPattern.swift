/// An entry of a list of hosts: `*`, one name, a domain with its subdomains, an IP address or a CIDR block.
package enum HostPattern: Hashable, Sendable {
    case everything
    case name(String)
    case domain(String)
    case network(address: [UInt8], bits: Int)

    /// Reads an entry of `no_proxy`. Text that is no address and no block becomes a domain, whether or not a host can
    /// have that name.
    package init(_ entry: String) {
        let parts = entry.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        if let address = HTTPAddress.Server.addressBytes(String(parts[0])),
            let bits = parts.count == 2 ? Int(parts[1]) : address.count * 8, (0...address.count * 8).contains(bits)
        {
            self = .network(address: address, bits: bits)
        } else {
            self = entry == "*" ? .everything : .domain(entry.lowercased().split(separator: ".").joined(separator: "."))
        }
    }

    /// Whether this matches every host that `other` matches.
    package func covers(_ other: HostPattern) -> Bool {
        switch (self, other) {
        case (.everything, _): return true
        case (.name, _): return self == other
        case (.domain(let domain), .name(let name)), (.domain(let domain), .domain(let name)):
            return name == domain || name.hasSuffix(".\(domain)")
        case (.network(let network, let bits), .network(let address, let otherBits)):
            guard network.count == address.count, bits <= otherBits else { return false }
            return (0..<bits).allSatisfy { bit in
                let difference: UInt8 = address[bit / 8] ^ network[bit / 8]
                return difference << (bit % 8) < 0x80
            }
        default: return false
        }
    }

    /// Judges the host as it is written, without a DNS lookup.
    package func covers(_ server: HTTPAddress.Server) -> Bool {
        guard let address = server.address else {
            // An IPv6 address with a zone is in no domain, however its zone ends.
            return server.host.contains(":") ? self == .everything : covers(.name(server.canonicalHost))
        }
        return covers(.network(address: address, bits: address.count * 8))
    }
}
