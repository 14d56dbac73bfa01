import ArgumentParser

/// A host to listen on. An IPv6 address may be in brackets, as it is in a URL.
struct ListenHost: ExpressibleByArgument {
    let name: String

    init(argument: String) {
        name = argument.hasPrefix("[") && argument.hasSuffix("]") ? String(argument.dropFirst().dropLast()) : argument
    }
}

/// A host and port to listen on, such as `127.0.0.1:7071`, `[::1]:0` or `localhost:7071`.
struct ListenAddress: ExpressibleByArgument {
    let host: String
    let port: Int

    init?(argument: String) {
        guard let colon = argument.lastIndex(of: ":"), let port = UInt16(argument[argument.index(after: colon)...])
        else { return nil }
        let written = String(argument[..<colon])
        host = ListenHost(argument: written).name
        let lacksBrackets = host.contains(":") && host == written
        guard !host.isEmpty, !lacksBrackets else { return nil }
        self.port = Int(port)
    }
}
