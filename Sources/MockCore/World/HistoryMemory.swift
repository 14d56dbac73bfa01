import CScheduler0Library
import Synchronization

/// The copies that undo and redo restore, for all worlds of one server. Pages that consecutive copies of a world share
/// are counted once. Over the limit, the oldest copies go, and the lasting ones go last.
package final class HistoryMemory: Sendable {
    static let maximumMiB = 256
    /// A larger world is not copied, because the first move and the last must fit together.
    static let maximumWorldBytes = (maximumMiB << 20) / 2

    private struct Copy {
        let number: Int
        let snapshot: Snapshot
        /// The memory that it does not share with the copy before it.
        var bytes: Int
        /// Its position among the copies of all worlds.
        let age: Int
        var isLasting = false
    }

    private struct State {
        var copies: [ObjectIdentifier: [Copy]] = [:]
        var bytes = 0
        var lastAge = 0

        mutating func remove(at index: Int, of world: ObjectIdentifier) {
            guard var list = copies.removeValue(forKey: world) else { return }
            bytes -= list.remove(at: index).bytes
            if index < list.count {
                bytes -= list[index].bytes
                list[index].bytes = list[index].snapshot.memory(beside: list[..<index].last?.snapshot)
                bytes += list[index].bytes
            }
            if !list.isEmpty { copies[world] = list }
        }

        /// Removes the copy that is needed least, but never the newest. Returns false if there is no other.
        mutating func evict() -> Bool {
            let all = copies.lazy.flatMap { world, list in list.enumerated().map { (world: world, copy: $0) } }
            func rank(_ copy: Copy) -> (Int, Int) { (copy.isLasting ? 1 : 0, copy.age) }
            let newest = lastAge
            let least = all.filter { $0.copy.element.age != newest }.min {
                rank($0.copy.element) < rank($1.copy.element)
            }
            if let least { remove(at: least.copy.offset, of: least.world) }
            return least != nil
        }
    }

    private let limit: Int
    private let state = Mutex(State())

    package convenience init() { self.init(limit: Self.maximumMiB << 20) }

    init(limit: Int) { self.limit = limit }

    var bytes: Int { state.withLock { $0.bytes } }

    /// The world's copy with this number, or by default its newest.
    func copy(_ number: Int? = nil, of world: World) -> Snapshot? {
        let id = ObjectIdentifier(world)
        return state.withLock { $0.copies[id]?.last { number == nil || $0.number == number }?.snapshot }
    }

    /// Call `keep` afterwards, which applies the limit.
    func add(_ snapshot: Snapshot, as number: Int, of world: World) {
        let id = ObjectIdentifier(world)
        state.withLock { state in
            let bytes = snapshot.memory(beside: state.copies[id]?.last?.snapshot)
            state.lastAge += 1
            state.bytes += bytes
            let copy = Copy(number: number, snapshot: snapshot, bytes: bytes, age: state.lastAge)
            state.copies[id, default: []].append(copy)
        }
    }

    /// Drops the world's other copies, and then as many of all worlds as the limit requires.
    func keep(_ numbers: Set<Int>, lasting: Set<Int>, of world: World) {
        let id = ObjectIdentifier(world)
        let freed = state.withLock { state in
            let before = state.bytes
            for (index, copy) in (state.copies[id] ?? []).enumerated().reversed() {
                state.copies[id]?[index].isLasting = lasting.contains(copy.number)
                if !numbers.contains(copy.number) { state.remove(at: index, of: id) }
            }
            while state.bytes > limit, state.evict() {}
            return before - state.bytes
        }
        // The next copy may be made by another thread, which glibc does not give this one's free memory.
        if freed > 1 << 20 { give_back_free_memory() }
    }
}
