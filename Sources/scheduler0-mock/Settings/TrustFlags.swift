import ArgumentParser
import Sockets

/// The option that names certificate authorities; all commands that call other servers share it.
struct TrustFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Trust the certificate authorities in this PEM file, too. SSL_CERT_FILE and SSL_CERT_DIR are respected.",
            valueName: "file"))
    var caFile: String?

    /// The file, once it is known to contain certificates.
    func path(_ environment: Environment) throws(CommandFailure) -> String? {
        let path = try environment.value(caFile, "ca-file")
        do {
            for skipped in try TrustRoots(caFile: path, environment: environment.variables).unreadablePaths {
                Standard.error.write("scheduler0-mock: \(skipped.variable): skipping unreadable \(skipped.path)\n")
            }
        } catch {
            throw .cannotStart("certificates: \(error)")
        }
        return path
    }
}
