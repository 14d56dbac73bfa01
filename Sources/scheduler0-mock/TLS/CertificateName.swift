import HTTPSyntax
import Sockets

/// A host as a certificate's subject alternative name.
enum CertificateName: Hashable {
    /// A name in lower case.
    case dns(String)
    case address([UInt8])

    /// Ignores surrounding blanks, a scheme, a port and a trailing dot. Returns nil if a certificate cannot have the name.
    init?(_ text: String) {
        let words = text.lowercased().split(whereSeparator: \.isWhitespace)
        guard words.count == 1 else { return nil }
        let given = String(words[0])
        let host = URLParts(given.contains("://") ? given : "https://\(given)").host ?? ""
        let unbracketed = String(host.trimmingPrefix("[").prefix { $0 != "]" })
        if let bytes = HTTPAddress.Server.addressBytes(given) ?? HTTPAddress.Server.addressBytes(unbracketed) {
            self = .address(bytes)
            return
        }
        let name = host.hasSuffix(".") ? String(host.dropLast()) : host
        let labels = name.split(separator: ".", omittingEmptySubsequences: false)
        guard name.utf8.count <= 253, labels.allSatisfy(Self.isLabel) else { return nil }
        self = .dns(name)
    }

    /// Underscores are allowed, because the names of containers often have them.
    private static func isLabel(_ text: Substring) -> Bool {
        (1...63).contains(text.count)
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
    }
}
