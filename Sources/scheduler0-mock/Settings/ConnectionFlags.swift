import ArgumentParser
import HTTPSyntax
import Sockets

/// The options for reaching a server behind a gateway or a proxy.
struct ConnectionFlags: ParsableArguments {
    @OptionGroup var trust: TrustFlags

    @Option(
        help: ArgumentHelp(
            "Add this header to every request. Can be repeated. Reports do not show its value.",
            valueName: "name: value"))
    var header: [String] = []

    @Option(
        help: ArgumentHelp("Client certificate (PEM) for a server that requires mutual TLS.", valueName: "file"),
        completion: .file())
    var cert: String?

    @Option(
        help: ArgumentHelp("Private key (PEM) of --cert, if it is in a separate file.", valueName: "file"),
        completion: .file())
    var key: String?

    /// Returns a dialer for the server at `url`, configured by these options and the proxy variables.
    func dialer(for url: String, _ environment: Environment) throws(CommandFailure) -> Dialer {
        let server = HTTPAddress(url)?.server
        var proxy: ForwardProxy?
        do {
            if let server { proxy = try ForwardProxy(for: server, environment: environment.variables) }
        } catch {
            throw .cannotStart("\(error)")
        }
        let identity = try identity(environment)
        if identity != nil, server?.usesTLS == false { throw .cannotStart("--cert needs an https URL") }
        return Dialer(
            trusting: try trust.path(environment), environment: environment.variables, identity: identity, proxy: proxy,
            headers: try headers(environment))
    }

    private func identity(_ environment: Environment) throws(CommandFailure) -> TLSIdentity? {
        let key = try environment.path(key, "key")
        guard let cert = try environment.path(cert, "cert") else {
            if key != nil { throw .cannotStart("--key needs --cert; for an API key, use --api-key") }
            return nil
        }
        do {
            return try TLSIdentity(certificateFile: cert, keyFile: key ?? cert)
        } catch {
            throw .cannotStart("--cert and --key: \(error)")
        }
    }

    /// The environment variable has one header per line. Errors do not quote the text, which may be a secret.
    private func headers(_ environment: Environment) throws(CommandFailure) -> [(name: String, value: String)] {
        let variable: String? = try environment.value(nil, "header")
        let lines = header.isEmpty ? (variable ?? "").split(whereSeparator: \.isNewline).map(String.init) : header
        var headers: [(name: String, value: String)] = []
        for (index, line) in lines.enumerated() {
            let name = String(line.prefix { $0 != ":" })
            let value = String(line.dropFirst(name.count + 1).drop { $0 == " " })
            guard name.isHTTPToken, HTTPClient.Request.isLine(value), !value.isEmpty else {
                throw .cannotStart(
                    "--header number \(index + 1): expected a name and a value on one line, such as 'X-Token: abc'")
            }
            guard !["content-length", "transfer-encoding", "connection"].contains(name.lowercased()) else {
                throw .cannotStart("--header cannot set \(name): it depends on each request")
            }
            headers.append((name, value))
        }
        return headers
    }
}
