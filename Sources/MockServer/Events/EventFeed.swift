import NIOCore
import Synchronization
import WireJSON

/// What happens in one world, for whoever listens. Nobody who listens can hold the world up or fill the memory: the newest
/// events are kept for all, each listener takes them at his own pace, and who is too slow hears that he has missed some.
final class EventFeed: Sendable {
    struct Event: Sendable {
        let id: Int64
        let name: String
        let data: [UInt8]
    }

    private struct Contents {
        var events = CircularBuffer<Event>()
        var lastID: Int64
        /// Nothing is written down before the first listener.
        var hasBeenHeard = false
        var isClosed = false
        var bells: [Int: AsyncStream<Void>.Continuation] = [:]
        var nextBell = 0
    }

    private static var mostEvents: Int { 4_000 }
    let firstID: Int64
    private let contents: Mutex<Contents>

    /// - Parameter firstID: Ids count up from there; later than those of the server before, so that whoever goes on from
    ///   one of them hears that he has missed something.
    init(firstID: Int64) {
        self.firstID = firstID
        contents = Mutex(Contents(lastID: firstID))
    }

    func beginPublishing() { contents.withLock { $0.hasBeenHeard = true } }

    /// Whether anybody has ever listened.
    var isHeard: Bool { contents.withLock { $0.hasBeenHeard } }

    func publish(_ name: String, _ data: @autoclosure () -> JSON) {
        guard isHeard else { return }
        let bytes = data().serialized()
        contents.withLock { contents in
            contents.lastID += 1
            contents.events.append(Event(id: contents.lastID, name: name, data: bytes))
            if contents.events.count > Self.mostEvents { contents.events.removeFirst() }
            for bell in contents.bells.values { bell.yield() }
        }
    }

    /// Ends what listeners have; there is nothing more to hear.
    func close() {
        contents.withLock { contents in
            contents.isClosed = true
            for bell in contents.bells.values { bell.finish() }
            contents.bells = [:]
        }
    }

    // MARK: Listening

    /// The events after `id`; nil when some of them are gone.
    func events(after id: Int64) -> [Event]? {
        contents.withLock { contents in
            guard id <= contents.lastID, (contents.events.first?.id ?? contents.lastID + 1) <= id + 1 else {
                return nil
            }
            return Array(contents.events.suffix(Int(contents.lastID - id)))
        }
    }

    var lastID: Int64 { contents.withLock { $0.lastID } }

    /// Listeners there are now.
    var listeners: Int { contents.withLock { $0.bells.count } }

    /// Rings when something has happened, once however much it was.
    func bell() -> (id: Int, rings: AsyncStream<Void>, ring: AsyncStream<Void>.Continuation) {
        let (rings, ring) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        let id = contents.withLock { contents in
            contents.nextBell += 1
            if contents.isClosed { ring.finish() } else { contents.bells[contents.nextBell] = ring }
            return contents.nextBell
        }
        return (id, rings, ring)
    }

    func takeDown(bell id: Int) { contents.withLock { $0.bells[id] = nil } }
}
