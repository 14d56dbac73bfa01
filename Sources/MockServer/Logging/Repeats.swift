import Synchronization

/// Lets a line into the log when it is said for the first time, the tenth, the hundredth: what goes wrong may do so often.
final class Repeats: Sendable {
    private static let mostLines = 1_000
    private let counts = Mutex<[String: Int]>([:])

    /// The line as it is to be logged; nil when it is not its turn.
    func line(_ text: String, times: Int = 1) -> String? {
        let count = counts.withLock { counts in
            if counts.count >= Self.mostLines, counts[text] == nil { counts = [:] }
            counts[text, default: 0] += times
            return counts[text] ?? 1
        }
        if count == 1 { return text }
        let isFirst = count == times, hasGainedDigit = String(count).count > String(count - times).count
        return isFirst || hasGainedDigit ? "\(text) (\(count) times so far)" : nil
    }
}
