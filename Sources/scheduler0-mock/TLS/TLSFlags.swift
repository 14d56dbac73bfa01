import ArgumentParser
import CivilTime
import Logging
import MockServer
import Sockets
import SwiftASN1
import X509

/// The options that make a server accept HTTPS; `serve`, `exec` and `sweep` share them.
struct TLSFlags: ParsableArguments {
    @Flag(help: "Also serve HTTPS on the same port, with a new certificate whose authority is at /__admin/ca.pem.")
    var tls = false

    @Option(
        help: ArgumentHelp("Serve HTTPS with this certificate or chain (PEM) instead.", valueName: "file"),
        completion: .file())
    var tlsCert: String?

    @Option(
        help: ArgumentHelp("Private key (PEM) of --tls-cert, if it is in a separate file.", valueName: "file"),
        completion: .file())
    var tlsKey: String?

    /// Call this once the options have their host and allowed hosts, because a new certificate names them.
    func apply(to options: inout ServerOptions, _ environment: Environment) throws(CommandFailure) {
        let isOn = try environment.isSet(tls, "tls")
        let keyFile = try environment.path(tlsKey, "tls-key")
        if let file = try environment.path(tlsCert, "tls-cert") {
            do {
                let identity = try TLSIdentity(certificateFile: file, keyFile: keyFile ?? file)
                if !identity.isValidNow { options.logger.warning("\(file) has expired, or is not valid yet") }
                options.certificate = try Self.certificate(of: identity)
            } catch {
                throw .cannotStart("--tls-cert and --tls-key: \(error)")
            }
        } else if keyFile != nil {
            throw .cannotStart("--tls-key needs --tls-cert")
        } else if isOn {
            do { options.certificate = try NewCertificate.make(for: Self.names(options), at: WallClock().now) } catch {
                throw .cannotStart("--tls: cannot make a certificate: \(error)")
            }
        }
    }

    private static func certificate(of identity: TLSIdentity) throws -> ServerCertificate {
        let last = try identity.lastCertificate()
        return try ServerCertificate(
            identity, anchor: PEMDocument(type: "CERTIFICATE", derBytes: last).pemString + "\n",
            hasRoot: (try? Certificate(derEncoded: last)).map { $0.issuer == $0.subject } ?? false)
    }

    private static func names(_ options: ServerOptions) -> [CertificateName] {
        var names: [CertificateName] = []
        for host in ["localhost", "127.0.0.1", "::1", options.host] + options.allowedHosts.sorted() {
            guard let name = CertificateName(host) else {
                options.logger.warning(
                    "the TLS certificate leaves out '\(host)'; expected an IP address or a host name in ASCII")
                continue
            }
            if !names.contains(name) { names.append(name) }
        }
        return names
    }
}
