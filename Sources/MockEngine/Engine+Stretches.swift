package import CivilTime
package import WireJSON

/// Closely spaced runs of one job, merged into one interval for the timeline.
package struct Stretch: Hashable {
    package let from: Instant
    package fileprivate(set) var until: Instant
    /// The number of runs, or nil if there were too many to count.
    package fileprivate(set) var runs: Int?
}

/// The planned runs of one job within a window.
package struct PlannedRuns {
    package fileprivate(set) var stretches: [Stretch] = []
    /// The first run that was left out because a limit was reached.
    package fileprivate(set) var truncatedAt: Instant?
}

extension Engine {
    /// Returns the planned runs of the selected jobs. Runs that are at most `gap` apart are merged into one `Stretch`.
    ///
    /// The work is bounded for any window: an API's jobs share a limit of 200,000 intervals and a million computed
    /// runs.
    package func stretches(
        in window: ClosedRange<Instant>, gap: Span, of isSelected: (JSON) -> Bool
    ) throws -> [JSON: PlannedRuns] {
        try store.access { db in
            var result: [JSON: PlannedRuns] = [:]
            for open in sources.values { try collect(open(db), window, gap, isSelected, into: &result) }
            return result
        }
    }

    private func collect<Source: JobSource>(
        _ source: Source, _ window: ClosedRange<Instant>, _ gap: Span, _ isSelected: (JSON) -> Bool,
        into result: inout [JSON: PlannedRuns]
    ) throws {
        let runs = try source.planned(until: window.upperBound).filter { isSelected(try source.name(of: $0.jobID)) }
        guard !runs.isEmpty else { return }
        var distinct = 0
        var counter = PerScheduleCache<Void>()
        for run in runs { counter.value(of: run, source) { distinct += 1 } }
        let steps = min(50_000, max(10, 1_000_000 / distinct))
        let maximum = max(10, 200_000 / runs.count)
        var cache = PerScheduleCache<PlannedRuns>()
        for run in runs {
            let name = try source.name(of: run.jobID)
            result[name] = cache.value(of: run, source) {
                plan(run, source, window, gap, steps: steps, maximum: maximum)
            }
        }
    }

    private func plan<Source: JobSource>(
        _ run: Run<Source.Job>, _ source: Source, _ window: ClosedRange<Instant>, _ gap: Span, steps: Int, maximum: Int
    ) -> PlannedRuns {
        // A run that has begun is no longer a planned run.
        var next = run.hasBegun ? source.following(run.runAt, of: run.job, now: clock.latest) : run.dueAt
        var steps = steps
        var result = PlannedRuns()
        while let first = next, first <= window.upperBound {
            guard steps > 0, result.stretches.count < maximum else {
                result.truncatedAt = max(first, window.lowerBound)
                break
            }
            if first < window.lowerBound {
                steps -= 1
                next = source.following(first, of: run.job, now: window.lowerBound - Span(milliseconds: 1))
                continue
            }
            var stretch = Stretch(from: first, until: first, runs: 1)
            next = extend(&stretch, by: run.job, of: source, until: window.upperBound, gap: gap, steps: &steps)
            result.stretches.append(stretch)
        }
        return result
    }

    /// Extends the interval as far as possible, and returns the first run after it.
    private func extend<Source: JobSource>(
        _ stretch: inout Stretch, by job: Source.Job, of source: Source, until limit: Instant, gap: Span,
        steps: inout Int
    ) -> Instant? {
        var seen = 1
        while let next = source.following(stretch.until, of: job, now: stretch.until) {
            let pause = next - stretch.until
            steps -= 1
            guard steps > 0, next <= limit, pause <= gap else { return next }
            stretch.until = next
            stretch.runs = stretch.runs.map { $0 + 1 }
            seen += 1
            guard seen > 8, pause * 8 < gap else { continue }
            // Dense runs can be skipped: if a later run is within `gap`, no pause before it can exceed `gap`.
            var leap = gap - pause
            while leap > pause * 2 {
                if let far = source.following(next, of: job, now: next + leap), far <= limit, far - next <= gap {
                    stretch.until = far
                    stretch.runs = nil
                    break
                }
                leap = Span(milliseconds: leap.milliseconds / 2)
            }
        }
        return nil
    }
}
