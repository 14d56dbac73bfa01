/// The version that `--version` and `GET /__admin/health` report.
public let mockServerVersion = "0.15.0"

/// Returns why a client of this release cannot use a server, or nil if both have the same minor version.
package func versionProblem(ofServer server: String, _ version: String, for client: String) -> String? {
    let minor = mockServerVersion.split(separator: ".").prefix(2).joined(separator: ".")
    if version.hasPrefix("\(minor).") { return nil }
    return "\(client) is of scheduler0-mock \(minor), but \(server) has version \(version); "
        + "use the same release for both"
}
