package import CivilTime
package import WireJSON

/// Runs of one job that follow each other closely, as one.
package struct Stretch: Hashable {
    package let from: Instant
    package fileprivate(set) var until: Instant
    /// nil where they were too many to look at each.
    package fileprivate(set) var runs: Int?
}

extension Engine {
    /// No job has more of them in one answer: the rest would be finer than any screen.
    private static let mostStretches = 5_000

    /// What will run up to `limit` as the jobs stand now. Runs no further apart than `gap` make one stretch, so that a job
    /// that runs each second costs no more than one that runs each day.
    package func stretches(until limit: Instant, gap: Span) throws -> [(job: JSON, stretches: [Stretch])] {
        try store.access { db in
            try sources.keys.sorted().flatMap { number in
                guard let open = sources[number] else { return [(job: JSON, stretches: [Stretch])]() }
                return try stretches(of: open(db), until: limit, gap: gap)
            }
        }
    }

    private func stretches<Source: JobSource>(
        of source: Source, until limit: Instant, gap: Span
    ) throws -> [(job: JSON, stretches: [Stretch])] {
        var alike = Alike<[Stretch]>()
        return try source.planned(until: limit).map { run in
            let found = alike.value(of: run, source) { stretches(of: run, source, until: limit, gap: gap) }
            return (try source.name(of: run.jobID), found)
        }
    }

    private func stretches<Source: JobSource>(
        of run: Run<Source.Job>, _ source: Source, until limit: Instant, gap: Span
    ) -> [Stretch] {
        // What has begun is no longer to come.
        var next = run.hasBegun ? source.following(run.runAt, of: run.job, now: clock.latest) : run.dueAt
        var result: [Stretch] = []
        while let first = next, first <= limit, result.count < Self.mostStretches {
            var stretch = Stretch(from: first, until: first, runs: 1)
            next = extend(&stretch, by: run.job, of: source, until: limit, gap: gap)
            result.append(stretch)
        }
        return result
    }

    /// Lets the stretch grow as far as it goes; answers the run after it.
    private func extend<Source: JobSource>(
        _ stretch: inout Stretch, by job: Source.Job, of source: Source, until limit: Instant, gap: Span
    ) -> Instant? {
        var seen = 1
        while let next = source.following(stretch.until, of: job, now: stretch.until) {
            let pause = next - stretch.until
            guard next <= limit, pause <= gap else { return next }
            stretch.until = next
            stretch.runs = stretch.runs.map { $0 + 1 }
            seen += 1
            guard seen > 8, pause * 8 < gap else { continue }
            // Between here and a run that is no further than `gap` there is no pause that is longer.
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
