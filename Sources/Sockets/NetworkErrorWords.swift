import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Short messages that tell the user why a connection, a request or a bind has failed.
///
/// The libraries' own messages are written for their developers, and some contain source locations.
package enum NetworkErrorWords {
    package static func describe(_ error: any Error) -> String {
        switch error {
        case let error as NIOConnectionError:
            error.connectionErrors.first.map { describe($0.error) } ?? "its name is not known"
        case is SocketAddressError.UnknownHost: "its name is not known"
        case SocketAddressError.unixDomainSocketPathTooLong: "the path is too long for a socket (107 bytes at most)"
        case is UnixDomainSocketPathWrongType: "the path exists and is not a socket"
        case ChannelError.connectTimeout: "it did not accept a connection in time"
        case ChannelError.ioOnClosedChannel: "the connection was closed"
        case let error as IOError: describe(errno: error.errnoCode) ?? error.description
        case let error as HTTPParserError: describe(parsing: error)
        case is NIOSSLError, is BoringSSLError, is NIOSSLExtraError: describe(tls: "\(error)")
        default: "\(error)"
        }
    }

    /// SwiftNIO gives some causes the same error, so the message names each of them.
    private static func describe(parsing error: HTTPParserError) -> String {
        switch error {
        case .invalidEOFState: "the connection was closed before the answer was complete"
        case .unexpectedContentLength: "its response has more than one Content-Length"
        case .invalidContentLength:
            "its response has a Content-Length beside Transfer-Encoding, or one with a character that is no digit"
        case .unknown: "its response has both Content-Length and Transfer-Encoding, or a line that does not end in CRLF"
        case .invalidHeaderToken:
            "its response has an invalid header, such as a folded line, a blank in a name or a control character"
        case .invalidStatus: "its response has an invalid status line: one blank and three digits must follow HTTP/1.1"
        case .lfExpected: "its response has a bare carriage return (CR); HTTP/1.1 lines must end in CRLF"
        default: "it does not speak HTTP/1.1 (\(error))"
        }
    }

    private static func describe(tls words: String) -> String {
        if words.contains("CERTIFICATE_VERIFY_FAILED") || words.contains("unableToValidateCertificate")
            || words.contains("failedToValidateHostname")
        {
            return "its certificate is not trusted, or not for this name"
        }
        if words.contains("UNSUPPORTED_PROTOCOL") || words.contains("ALERT_PROTOCOL_VERSION") {
            return "it does not support TLS 1.2 or later"
        }
        if words.contains("CERTIFICATE_REQUIRED") { return "it requires a client certificate" }
        if words.contains("ALERT_UNKNOWN_CA") || words.contains("ALERT_BAD_CERTIFICATE") {
            return "it rejected the client certificate"
        }
        return words.contains("WRONG_VERSION_NUMBER") ? "it does not speak TLS" : "the TLS handshake failed"
    }

    /// Why a file cannot be opened. It is the system's message, unless this type has a plainer one.
    package static func words(errno: Int32) -> String { describe(errno: errno) ?? String(cString: strerror(errno)) }

    private static func describe(errno: Int32) -> String? {
        switch errno {
        case EADDRINUSE: "the address is in use"
        case EADDRNOTAVAIL: "this machine has no such address"
        case EACCES, EPERM: "not permitted"
        case ENOENT: "the folder does not exist"
        case ECONNREFUSED: "nothing listens there"
        case ECONNRESET, EPIPE: "the connection was reset"
        case ENETUNREACH, EHOSTUNREACH: "no route to host"
        default: nil
        }
    }
}
