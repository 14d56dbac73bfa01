import NIOSSL

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The certificate authorities that outgoing connections trust.
///
/// These are the system's, and those in `--ca-file`. `SSL_CERT_FILE` and `SSL_CERT_DIR` are read as OpenSSL reads them:
/// each overrides only its own part of the system's roots, so it takes both to replace them. In a folder, only the
/// files that `openssl rehash` has named are read, such as `5ad8a5d6.0`.
package struct TrustRoots: Sendable {
    /// Why certificates cannot be used, in one line for the person who named them.
    package struct Fault: Error, Hashable, CustomStringConvertible {
        package let description: String
    }

    private let replacesSystem: Bool
    private let files: [String]
    private let folders: [String]
    /// The certificates in `--ca-file`.
    let certificates: [NIOSSLCertificate]

    /// - Parameters:
    ///   - caFile: PEM, with one certificate or more.
    ///   - environment: Where the two variables are looked for; nil is this process's.
    package init(
        caFile: String? = nil, environment: [String: String]? = nil
    ) throws(Fault) {
        let environment = environment ?? ProcessInfo.processInfo.environment
        files = Self.paths("SSL_CERT_FILE", environment)
        folders = Self.paths("SSL_CERT_DIR", environment)
        replacesSystem = !files.isEmpty && !folders.isEmpty
        certificates = try caFile.map(Self.certificates(in:)) ?? []
    }

    /// Creates the context for outgoing TLS connections. It reads all certificates, which takes some milliseconds.
    func tlsContext(_ identity: TLSIdentity?) throws -> NIOSSLContext {
        var configuration = ClientTLS.configuration(identity)
        let paths = files + folders.flatMap(Self.hashedFiles)
        // Unreadable files are skipped, as OpenSSL does, because the other certificates may be enough.
        let found = paths.flatMap { (try? NIOSSLCertificate.fromPEMBytes(Self.pemText(at: $0))) ?? [] }
        configuration.additionalTrustRoots = [.certificates(found + certificates)]
        #if os(macOS)
            // With the default roots, Apple's rules would apply to the user's certificates, such as a limit of 825 days.
            if !(found + certificates).isEmpty { configuration.trustRoots = .file("/etc/ssl/cert.pem") }
        #endif
        // Loading the system's roots fails if there are none, as in an empty container. The other roots are then used
        // alone.
        if !replacesSystem, let context = try? NIOSSLContext(configuration: configuration) { return context }
        configuration.trustRoots = .certificates([])
        return try NIOSSLContext(configuration: configuration)
    }

    /// The PEM text of a file, or of the files that OpenSSL reads in a folder. It is empty if there is none.
    package static func bundle(at path: String) -> [UInt8] {
        ([path] + hashedFiles(in: path)).map(pemText).filter { !$0.isEmpty }.flatMap { $0 + [UInt8(ascii: "\n")] }
    }

    private static func hashedFiles(in folder: String) -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.sorted().filter { name in
            let parts = name.split(separator: ".", omittingEmptySubsequences: false)
            return parts.count == 2 && parts[0].count == 8 && parts[0].allSatisfy(\.isHexDigit) && Int(parts[1]) != nil
        }.map { "\(folder)/\($0)" }
    }

    static func certificates(in path: String) throws(Fault) -> [NIOSSLCertificate] {
        guard FileManager.default.isReadableFile(atPath: path) else {
            throw Fault(description: "\(path) cannot be read")
        }
        let certificates = (try? NIOSSLCertificate.fromPEMBytes(pemText(at: path))) ?? []
        guard !certificates.isEmpty else {
            throw Fault(
                description: "\(path) contains no certificate: a PEM file begins with -----BEGIN CERTIFICATE-----, "
                    + "and is saved as UTF-8, not as UTF-16")
        }
        return certificates
    }

    /// The contents of a file or a pipe. A byte order mark would hide the line that it precedes.
    static func pemText(at path: String) -> [UInt8] {
        guard let file = fopen(path, "r") else { return [] }
        defer { fclose(file) }
        let bytes = [UInt8](unsafeUninitializedCapacity: pemLimitBytes) { buffer, count in
            count = buffer.baseAddress.map { fread($0, 1, pemLimitBytes, file) } ?? 0
        }
        return bytes.replacing("\u{FEFF}".utf8, with: [])
    }

    private static let pemLimitBytes = 16 << 20

    /// The paths that a variable names, separated by colons; none when it is not set.
    private static func paths(_ name: String, _ environment: [String: String]) -> [String] {
        (environment[name] ?? "").split(separator: ":").map(String.init)
    }

    /// The paths in the two variables that cannot be read. They are skipped, as OpenSSL and Go skip them.
    package var unreadablePaths: [(variable: String, path: String)] {
        let all = files.map { ("SSL_CERT_FILE", $0) } + folders.map { ("SSL_CERT_DIR", $0) }
        return all.filter { access($0.1, R_OK) != 0 }
    }
}
