import CivilTime
import Synchronization
import WireJSON

/// Caches the store of the last world that loaded a built-in seed for a test. Most tests of a suite begin at the same
/// time with the same settings, so their worlds can share that store's database pages.
///
/// The worlds of one server share one cache. A user's seed is never cached, because loading it also reports hints and
/// differences.
package final class SeededStore: Sendable {
    struct Key: Equatable {
        let now: Instant
        let settings: JSON
    }

    private let last = Mutex<(key: Key, contents: Store.Contents)?>(nil)

    package init() {}

    subscript(key: Key) -> Store.Contents? {
        get { last.withLock { $0?.key == key ? $0?.contents : nil } }
        set { last.withLock { $0 = newValue.map { (key, $0) } } }
    }
}
