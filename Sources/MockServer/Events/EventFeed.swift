import NIOCore
import Synchronization
import WireJSON

/// Buffers the newest events of one world for all listeners, who each read at their own pace. A slow listener can
/// neither block the world nor fill the memory: it gets a `missed` event instead.
final class EventFeed: Sendable {
    struct Event: Sendable {
        let id: Int64
        let name: String
        let data: [UInt8]
    }

    private struct Contents {
        var events = CircularBuffer<Event>()
        var lastID: Int64
        /// No events are stored until the first listener connects.
        var hasBeenHeard = false
        var isClosed = false
        var bells: [Int: AsyncStream<Void>.Continuation] = [:]
        var nextBell = 0
    }

    private static var maximumEvents: Int { 4_000 }
    let firstID: Int64
    private let contents: Mutex<Contents>

    /// - Parameter firstID: IDs count up from here. It must exceed the IDs of an earlier server, so that a client that
    ///   resumes from one of those gets a `missed` event.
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
            if contents.events.count > Self.maximumEvents { contents.events.removeFirst() }
            for bell in contents.bells.values { bell.yield() }
        }
    }

    /// Ends the stream of every listener, including any that connects later.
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

    var listeners: Int { contents.withLock { $0.bells.count } }

    /// Registers a listener. Its stream yields once for any number of new events.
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
