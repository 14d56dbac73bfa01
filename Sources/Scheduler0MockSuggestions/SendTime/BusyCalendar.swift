internal import CivilTime

/// The half-open intervals in which a person is busy.
struct BusyCalendar {
    /// In order, not overlapping.
    private let intervals: [Range<Instant>]

    init(_ intervals: [Range<Instant>]) {
        var merged: [Range<Instant>] = []
        for interval in intervals.sorted(by: { $0.lowerBound < $1.lowerBound }) where !interval.isEmpty {
            if let last = merged.last, interval.lowerBound <= last.upperBound {
                merged[merged.count - 1] = last.lowerBound..<max(last.upperBound, interval.upperBound)
            } else {
                merged.append(interval)
            }
        }
        self.intervals = merged
    }

    func contains(_ instant: Instant) -> Bool {
        var low = 0
        var high = intervals.count
        while low < high {
            let middle = (low + high) / 2
            if intervals[middle].upperBound <= instant { low = middle + 1 } else { high = middle }
        }
        return low < intervals.count && intervals[low].contains(instant)
    }
}
