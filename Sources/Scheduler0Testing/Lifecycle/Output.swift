import Foundation
import Synchronization

/// Writes to standard error, a whole message at a time, because tests run in parallel.
enum Output {
    private static let warned = Mutex<Set<String>>([])

    static func write(_ message: String) {
        try? FileHandle.standardError.write(contentsOf: Data("scheduler0-mock: \(message)\n".utf8))
    }

    /// A wrong variable or a difference would otherwise be reported by every test.
    static func warnOnce(_ warning: String, cause: String? = nil) {
        if warned.withLock({ $0.insert(cause ?? warning).inserted }) { write("warning: \(warning)") }
    }
}
