import CivilTime
import Crypto
import Sockets
import SwiftASN1
import X509

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Makes the certificate of `--tls`, and an authority that signs nothing else: its key is dropped at once.
///
/// The extensions are those that RFC 5280 requires, which Python checks from version 3.13 on. The authority has no name
/// constraints, because BoringSSL, and so our own client, rejects a constraint on IP addresses.
enum NewCertificate {
    private static let day: TimeInterval = 24 * 60 * 60

    static func make(for names: [CertificateName], at now: Instant) throws -> ServerCertificate {
        let authorityKey = Certificate.PrivateKey(P256.Signing.PrivateKey())
        let key = P256.Signing.PrivateKey()
        let authorityID = SubjectKeyIdentifier(hash: authorityKey.publicKey)
        // Clients look an issuer up by name, and may trust the authorities of several servers.
        let suffix = authorityID.keyIdentifier.prefix(6).map { String($0, radix: 16) }.joined()
        let issuer = try DistinguishedName { CommonName("scheduler0-mock authority \(suffix)") }
        // A client's clock may be behind. Browsers limit a certificate's validity to 398 days.
        let start = Date(timeIntervalSince1970: TimeInterval(now.milliseconds / 1_000)) - day

        func signed(
            _ subject: DistinguishedName, _ key: Certificate.PublicKey, _ extensions: Certificate.Extensions
        ) throws -> String {
            try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: key, notValidBefore: start,
                notValidAfter: start + 366 * day, issuer: issuer, subject: subject,
                signatureAlgorithm: .ecdsaWithSHA256, extensions: extensions, issuerPrivateKey: authorityKey
            ).serializeAsPEM().pemString + "\n"
        }

        let authority = try signed(
            issuer, authorityKey.publicKey,
            Certificate.Extensions {
                Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
                Critical(KeyUsage(keyCertSign: true, cRLSign: true))
                authorityID
            })
        let publicKey = Certificate.PublicKey(key.publicKey)
        let certificate = try signed(
            DistinguishedName { CommonName("scheduler0-mock server") }, publicKey,
            Certificate.Extensions {
                Critical(BasicConstraints.notCertificateAuthority)
                Critical(KeyUsage(digitalSignature: true))
                try ExtendedKeyUsage([.serverAuth])
                SubjectAlternativeNames(names.map(\.generalName))
                SubjectKeyIdentifier(hash: publicKey)
                AuthorityKeyIdentifier(keyIdentifier: authorityID.keyIdentifier)
            })
        let identity = try TLSIdentity(certificatePEM: certificate, keyPEM: key.pemRepresentation)
        return try ServerCertificate(identity, anchor: authority, hasRoot: true)
    }
}

extension CertificateName {
    fileprivate var generalName: GeneralName {
        switch self {
        case .dns(let name): .dnsName(name)
        case .address(let bytes): .ipAddress(ASN1OctetString(contentBytes: bytes[...]))
        }
    }
}
