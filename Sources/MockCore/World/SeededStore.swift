import CivilTime
import Synchronization
import WireJSON

/// The store of the last world that loaded a built-in seed for a test. Most tests of a suite begin at the same time with
/// the same settings, and then share its pages.
///
/// It serves the worlds of one server. A user's seed is always loaded, because that also reports hints and differences.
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
