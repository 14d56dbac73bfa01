import Synchronization

/// Keeps a recurring problem from flooding the log: a line is logged the 1st, 10th and 100th time, and so on.
final class Repeats: Sendable {
    private static let maximumLines = 1_000
    private let counts = Mutex<[String: Int]>([:])

    /// Counts `times` occurrences. Returns the line to log, or nil if it is suppressed.
    ///
    /// - Parameter key: Lines with the same key count as one. By default it is the text.
    func line(_ text: String, key: String? = nil, times: Int = 1) -> String? {
        let key = key ?? text
        let count = counts.withLock { counts in
            if counts.count >= Self.maximumLines, counts[key] == nil { counts = [:] }
            counts[key, default: 0] += times
            return counts[key] ?? 1
        }
        if count == 1 { return text }
        let isFirst = count == times
        let hasGainedDigit = String(count).count > String(count - times).count
        return isFirst || hasGainedDigit ? "\(text) (\(count) times so far)" : nil
    }
}
