import Foundation

/// A port on 127.0.0.1 that is bound but not listened on, for as long as this object lives.
///
/// Connections to it are refused, and the system gives it to no other process. A server that is told its number and
/// sets `SO_REUSEADDR` can listen on it.
package final class ReservedPort: Sendable {
    package let number: Int
    private let descriptor: Int32

    package init() {
        #if canImport(Glibc)
            let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        #else
            let descriptor = socket(AF_INET, SOCK_STREAM, 0)
        #endif
        var isOn: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isOn, socklen_t(MemoryLayout<Int32>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isBound = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, length) == 0 && getsockname(descriptor, $0, &length) == 0
            }
        }
        precondition(isBound, "no port could be bound on 127.0.0.1")
        self.descriptor = descriptor
        number = Int(UInt16(bigEndian: address.sin_port))
    }

    deinit { close(descriptor) }
}

private let closedPort = ReservedPort()

/// A URL that refuses connections for as long as the tests run.
package var closedURL: String { "http://127.0.0.1:\(closedPort.number)" }
