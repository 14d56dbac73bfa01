/// The value of a request's `Host`.
package struct HostHeader {
    /// The host in lower case, without its port or trailing dot.
    package let name: String

    package init(_ value: String) {
        let host = value.hasPrefix("[") ? value[...] : value.lowercased().prefix { $0 != ":" }
        name = String(host.hasSuffix(".") ? host.dropLast() : host)
    }

    /// Whether a third party can own the name, and so point it at this machine to let its web pages read our responses.
    package var canBeRegistered: Bool {
        name.contains(".") && !isAddress && !name.hasSuffix(".localhost") && name != "host.docker.internal"
    }

    private var isAddress: Bool {
        let parts = name.split(separator: ".", omittingEmptySubsequences: false)
        return name.hasPrefix("[") || (parts.count == 4 && parts.allSatisfy { UInt8($0) != nil })
    }
}
