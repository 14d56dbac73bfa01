import CivilTime

/// Compares the schedules and run times of runs that started on different dates.
extension Trace {
    /// The number of advances that the server rejected, as it does when a test's fixed date lies in the past.
    var rejectedClockMoves: Int { calls.count { $0.effect == .runsJobs && $0.status == 400 } }

    /// Whether the calendar alone explains the failure. That is so if the application created the same valid schedules
    /// as on the neutral date, and a different number of their runs falls into the time that the test covers.
    func differsOnlyInPeriod(from neutral: Trace, at event: CalendarEvent) -> Bool {
        guard !jobs.isEmpty, patterns == neutral.patterns, jobs.allSatisfy({ isValidEveryDay($0, at: event) }) else {
            return false
        }
        if !neutral.firedByStop.starts(with: firedByStop) { return true }
        // The jobs kept their local time and no handler was involved: it is the test that expects days of 24 hours.
        guard event.zone != nil, sinkWebhooks > 0, webhooks == 0, failedWebhooks == 0,
            let zone = Zone(identifier: jobs[0].timezone)
        else { return false }
        return times(in: .utc) != neutral.times(in: .utc) && times(in: zone) == neutral.times(in: zone)
    }

    /// The schedules without their day and month, which the application may have computed from the current date.
    private var patterns: [String] {
        jobs.map { job in
            let fields = job.spec.split(separator: " ")
            return "\(fields.dropLast(3) + fields.suffix(1)) \(job.timezone)"
        }.sorted()
    }

    private func isValidEveryDay(_ job: Job, at event: CalendarEvent) -> Bool {
        let fields = job.spec.split(separator: " ")
        guard fields.count >= 5 else { return job.spec.hasPrefix("@") }
        if let day = Int(fields[fields.count - 3]), day > 28 { return false }
        // Clock changes skip or repeat these hours.
        return event.zone == nil || job.timezone == "UTC" || ![1, 2].contains(Int(fields[fields.count - 4]))
    }

    /// Whether jobs ran at the same times after the start in both traces, up to the point at which `after` failed.
    func hasSameTimes(as after: Trace) -> Bool {
        let laterStops = after.offsets(after.stops)
        let laterRuns = after.offsets(after.runs)
        let planned = after.offsets(after.jobs.compactMap(\.next))
        let known = offsets(runs + jobs.compactMap(\.next))
        guard offsets(stops).starts(with: laterStops), !(laterRuns + planned).isEmpty else { return false }
        return offsets(runs).filter { $0 <= laterStops.last ?? 0 } == laterRuns && planned.allSatisfy(known.contains)
    }

    /// Returns the sorted times as whole minutes since the start, which hides the drift of a running clock.
    func offsets(_ times: [Int64]) -> [Int64] { times.map { ($0 &- start) / 60_000 }.sorted() }

    /// The times of day of past and next runs, as `09:00`.
    func times(in zone: Zone) -> Set<String> {
        let instants = (runs + jobs.compactMap(\.next)).map { Instant(milliseconds: $0) }.filter(\.isWritable)
        return Set(
            instants.map(zone.civil).map { time in
                [time.hour, time.minute].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
            })
    }

    /// Finds two UTC specs that differ only by one hour, in runs that began at the same time of day.
    func specAnHourApart(from other: Trace) -> (own: String, other: String)? {
        guard (start &- other.start).isMultiple(of: Span.days(1).milliseconds) else { return nil }
        let specs = [self, other].map { Set($0.jobs.filter { $0.timezone == "UTC" }.map(\.spec)) }
        let onlyInOther = specs[1].subtracting(specs[0])
        for spec in specs[0].subtracting(specs[1]).sorted() {
            var fields = spec.split(separator: " ").map(String.init)
            guard fields.count >= 5, let hour = Int(fields[fields.count - 4]), (0..<24).contains(hour) else { continue }
            for shift in [1, 23] {
                fields[fields.count - 4] = String((hour + shift) % 24)
                let shifted = fields.joined(separator: " ")
                if onlyInOther.contains(shifted) { return (spec, shifted) }
            }
        }
        return nil
    }

    var schedules: Set<String> { Set(jobs.filter { !$0.spec.isEmpty }.map { "\"\($0.spec)\" (\($0.timezone))" }) }
}
