import NIOSSL

/// A self-signed certificate for `localhost`, which was made for these tests and which nobody else trusts.
package enum TestCertificate {
    static func serverContext() throws -> NIOSSLContext {
        let certificates = try NIOSSLCertificate.fromPEMBytes(Array(pem.utf8))
        return try NIOSSLContext(
            configuration: .makeServerConfiguration(
                certificateChain: certificates.map { .certificate($0) },
                privateKey: .privateKey(try NIOSSLPrivateKey(bytes: Array(privateKey.utf8), format: .pem))))
    }

    package static let pem = """
        -----BEGIN CERTIFICATE-----
        MIIBQjCB6KADAgECAgEBMAoGCCqGSM49BAMCMBQxEjAQBgNVBAMMCWxvY2FsaG9z
        dDAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowFDESMBAGA1UEAwwJ
        bG9jYWxob3N0MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAENl5/0j4Qzu+At7hG
        WWzcaguNiev6BegHnlLmnmAG+LP67W4sXWejG3SUXHrEUYSQF2umfjcdoMBBE8fx
        rxEfqqMpMCcwFAYDVR0RBA0wC4IJbG9jYWxob3N0MA8GA1UdEwEB/wQFMAMBAf8w
        CgYIKoZIzj0EAwIDSQAwRgIhAMIRFIJJyZfiqYoX3cXsaPEt7cWLBVmrjsbBFsz5
        GzSYAiEAlE6aHWytv/5i8UceM6bdJe1dlQNXWqz2Pyr3bXJNKrQ=
        -----END CERTIFICATE-----
        """

    private static let privateKey = """
        -----BEGIN PRIVATE KEY-----
        MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgNZ6edPH0ffOkLMFx
        d4NLEm7Q90oiFeDtzanJrYsGA76hRANCAAQ2Xn/SPhDO74C3uEZZbNxqC42J6/oF
        6AeeUuaeYAb4s/rtbixdZ6MbdJRcesRRhJAXa6Z+Nx2gwEETx/GvER+q
        -----END PRIVATE KEY-----
        """
}
