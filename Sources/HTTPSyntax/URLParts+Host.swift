extension URLParts {
    /// Whether the scheme is `http` or `https`.
    package var isHTTP: Bool { usesTLS || scheme?.isSame(ignoringCaseOf: "http") == true }

    package var usesTLS: Bool { scheme?.isSame(ignoringCaseOf: "https") == true }

    /// As written; an IPv6 address has its brackets.
    package var host: String? { hostAndPort.map { String($0[..<Self.endOfHost(in: $0)]) } }

    /// What follows the colon after the host, which need not be a number.
    package var port: String? {
        guard let hostAndPort else { return nil }
        let rest = hostAndPort[Self.endOfHost(in: hostAndPort)...]
        return rest.isEmpty ? nil : String(rest.dropFirst())
    }

    private static func endOfHost(in text: String) -> String.Index {
        text[(text.firstIndex(of: "]") ?? text.startIndex)...].firstIndex(of: ":") ?? text.endIndex
    }
}
