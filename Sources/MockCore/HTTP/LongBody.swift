#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#endif

/// The body of a request: in memory or, when it is too long for that, in a file.
package enum LongBody: Sendable {
    case bytes([UInt8])
    case file(BodyFile)

    func withBytes<T>(_ use: (UnsafeRawBufferPointer) throws -> T) throws -> T {
        switch self {
        case .bytes(let bytes): try bytes.withUnsafeBytes(use)
        case .file(let file): try file.withBytes(use)
        }
    }
}

/// An unlinked temporary file, which disappears when this object is released.
package final class BodyFile: Sendable {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String

        init() { description = String(cString: strerror(errno)) }
    }

    package typealias Work = @Sendable () -> Void

    private let descriptor: CInt
    private let aside: @Sendable (@escaping Work) -> Void

    /// - Parameter aside: Runs work in the background. Closing a file of 500 MB takes a third of a second.
    package init(aside: @escaping @Sendable (@escaping Work) -> Void) throws(Failure) {
        self.aside = aside
        var path = Array("\(FileManager.default.temporaryDirectory.path)/scheduler0-mock-XXXXXX".utf8CString)
        descriptor = mkstemp(&path)
        guard descriptor >= 0 else { throw Failure() }
        unlink(path)
    }

    deinit { aside { [descriptor] in close(descriptor) } }

    package func append(_ bytes: [UInt8]) throws(Failure) {
        var written = 0
        while written < bytes.count {
            let count = bytes.withUnsafeBytes { all in
                let rest = UnsafeRawBufferPointer(rebasing: all[written...])
                return write(descriptor, rest.baseAddress, rest.count)
            }
            guard count > 0 || errno == EINTR else { throw Failure() }
            written += max(0, count)
        }
    }

    /// Maps the file into memory, so that the system loads its pages on demand and can evict them.
    func withBytes<T>(_ use: (UnsafeRawBufferPointer) throws -> T) throws -> T {
        let count = Int(lseek(descriptor, 0, SEEK_END))
        guard count > 0 else { return try use(UnsafeRawBufferPointer(start: nil, count: 0)) }
        guard let start = mmap(nil, count, PROT_READ, MAP_PRIVATE, descriptor, 0), start != MAP_FAILED else {
            throw Failure()
        }
        defer { munmap(start, count) }
        return try use(UnsafeRawBufferPointer(start: start, count: count))
    }
}
