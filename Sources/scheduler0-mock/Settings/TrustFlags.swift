import ArgumentParser
import Sockets

/// The option that names certificate authorities; all commands that call other servers share it.
struct TrustFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Also trust the certificate authorities in this PEM file. SSL_CERT_FILE and SSL_CERT_DIR also work.",
            valueName: "file"), completion: .file())
    var caFile: String?

    /// Returns the path of `--ca-file`, after checking that the file contains certificates.
    func path(_ environment: Environment) throws(CommandFailure) -> String? {
        let path = try environment.path(caFile, "ca-file")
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
