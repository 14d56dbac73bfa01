import Foundation

/// A port on 127.0.0.1 that is held but not listened on, for as long as this object lives.
///
/// Connections to it are refused, and the system gives it to no other process. A server that is told its number and
/// sets `SO_REUSEADDR` can listen on it. The port is the local end of a connection, because with a socket that is only
/// bound, macOS would neither refuse connections nor let a server listen.
package final class ReservedPort: Sendable {
    package let number: Int
    private let descriptors: [Int32]

    package init() {
        let (own, peer) = (Self.boundSocket(), Self.boundSocket())
        let isConnected = withUnsafePointer(to: peer.address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                listen(peer.descriptor, 1) == 0 && connect(own.descriptor, $0, Self.addressLength) == 0
            }
        }
        precondition(isConnected, "no connection could be made on 127.0.0.1")
        descriptors = [own.descriptor, peer.descriptor]
        number = Int(UInt16(bigEndian: own.address.sin_port))
    }

    deinit { for descriptor in descriptors { close(descriptor) } }

    private static let addressLength = socklen_t(MemoryLayout<sockaddr_in>.size)

    private static func boundSocket() -> (descriptor: Int32, address: sockaddr_in) {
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
        var length = addressLength
        let isBound = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, length) == 0 && getsockname(descriptor, $0, &length) == 0
            }
        }
        precondition(isBound, "no port could be bound on 127.0.0.1")
        return (descriptor, address)
    }
}

private let closedPort = ReservedPort()

/// A URL that refuses connections for as long as the tests run.
package var closedURL: String { "http://127.0.0.1:\(closedPort.number)" }
