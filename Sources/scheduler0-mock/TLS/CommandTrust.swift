import Logging
import MockServer
import Sockets

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Makes the command of `exec` or `sweep` trust the server's certificate.
///
/// Most clients let an environment variable replace their root certificates. Each such variable therefore gets a file
/// with both the mock's certificate and the roots that its clients trusted before.
struct CommandTrust {
    /// Where Debian, Fedora, openSUSE, and macOS and Alpine keep the system's roots.
    private static let systemFiles = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
        "/etc/ssl/cert.pem",
    ]

    private let variables: [String: String]
    private let logger: Logger

    /// Calls `run` with the command's variables. The files that they name are removed afterwards.
    static func with<Value>(
        _ options: ServerOptions, _ variables: [String: String], run: ([String: String]) throws -> Value
    ) throws -> Value {
        guard let anchor = options.certificate?.anchor else { return try run(variables) }
        return try withTemporaryFolder { folder in
            var trusting = variables
            for (name, roots) in CommandTrust(variables: variables, logger: options.logger).roots() {
                let path = "\(folder)/\(name.lowercased()).pem"
                do { try Data(Array(anchor.utf8) + roots).write(to: URL(fileURLWithPath: path)) } catch {
                    throw CommandFailure.cannotStart("cannot write \(path); set TMPDIR to a writable directory")
                }
                trusting[name] = path
            }
            return try run(trusting)
        }
    }

    /// For each variable, the roots in PEM that its clients would trust without the mock. curl falls back on OpenSSL's
    /// variables. Python's requests falls back on curl's and then on certifi, for which the system's roots stand in.
    private func roots() -> [String: [UInt8]] {
        let system = Self.systemFiles.lazy.map(TrustRoots.bundle).first { !$0.isEmpty }
        let file = given("SSL_CERT_FILE")
        let curl = given("CURL_CA_BUNDLE")
        if system == nil, file == nil {
            logger.warning("found no system roots, so the command may trust only the mock; set SSL_CERT_FILE to some")
        }
        // httpx and curl stop reading SSL_CERT_DIR once they are given a file.
        let openSSL = file ?? (system ?? []) + (given("SSL_CERT_DIR") ?? [])
        return [
            "SSL_CERT_FILE": openSSL, "CURL_CA_BUNDLE": curl ?? openSSL,
            "REQUESTS_CA_BUNDLE": given("REQUESTS_CA_BUNDLE") ?? curl ?? system ?? openSSL,
            "NODE_EXTRA_CA_CERTS": given("NODE_EXTRA_CA_CERTS") ?? [],
        ]
    }

    /// Returns nil if the variable is not set.
    private func given(_ name: String) -> [UInt8]? {
        guard let value = variables[name], !value.isEmpty else { return nil }
        let paths = name == "SSL_CERT_DIR" ? value.split(separator: ":").map(String.init) : [value]
        let roots = paths.flatMap(TrustRoots.bundle)
        // `TrustFlags` has already warned about OpenSSL's variables.
        if roots.isEmpty, !name.hasPrefix("SSL_") { logger.warning("\(name): skipping unreadable \(value)") }
        return roots
    }
}
