import CivilTime

/// Tells a calendar bug from a test that holds only on its own dates, by runs on neutral dates.
struct DateEvidence {
    let event: CalendarEvent
    let trace: Trace
    let failure: TestFailure
    let passing: Trace
    /// The first neutral run that passed.
    var passingNeutral: Trace?

    mutating func isTied(adding neutral: TestRun) -> Bool {
        // For example an advance to a fixed date, which now lies in the past.
        if Self.rejectedControlCalls(trace) > Self.rejectedControlCalls(passing) { return true }
        // The test's own date arithmetic failed.
        if failure.kind == .test, failure.type == "ValueError" { return true }
        guard let other = neutral.failure else {
            guard passingNeutral == nil else { return false }
            passingNeutral = neutral.trace
            return failure.kind != .application && onlyWindowDiffers(from: neutral.trace)
        }
        // An assertion that fails on other dates does not explain an exception in the application.
        if failure.kind == .application { return other.kind == .application }
        // A hard-coded UTC offset is wrong for the whole season. It is the application's, not the test's, when the
        // application schedules the same UTC times on both sides of the change.
        guard event.zone != nil, let before = passingNeutral else { return true }
        return !Self.hasSameTimes(before, neutral.trace)
    }

    private static func rejectedControlCalls(_ trace: Trace) -> Int {
        trace.calls.count { $0.effect == .runsJobs && $0.status == 400 }
    }

    /// The application made the same schedules, and they are valid on every day. The test's period just contains
    /// another number of their runs: the 31 days from 31 January contain two firsts of a month.
    private func onlyWindowDiffers(from neutral: Trace) -> Bool {
        guard !trace.jobs.isEmpty, Self.patterns(trace) == Self.patterns(neutral),
            trace.jobs.allSatisfy(isValidEveryDay)
        else { return false }
        if !neutral.firedByStop.starts(with: trace.firedByStop) { return true }
        // The jobs kept their local time and no handler was involved: it is the test that expects days of 24 hours.
        guard event.zone != nil, trace.sinkWebhooks > 0, trace.webhooks == 0, trace.failedWebhooks == 0,
            let zone = Zone(identifier: trace.jobs[0].timezone)
        else { return false }
        return trace.times(in: .utc) != neutral.times(in: .utc) && trace.times(in: zone) == neutral.times(in: zone)
    }

    /// The schedules without their day and month, which may follow from the date.
    private static func patterns(_ trace: Trace) -> [String] {
        trace.jobs.map { job in
            let fields = job.spec.split(separator: " ")
            return "\(fields.dropLast(3) + fields.suffix(1)) \(job.timezone)"
        }.sorted()
    }

    private func isValidEveryDay(_ job: Trace.Job) -> Bool {
        let fields = job.spec.split(separator: " ")
        guard fields.count >= 5 else { return job.spec.hasPrefix("@") }
        if let day = Int(fields[fields.count - 3]), day > 28 { return false }
        // Clock changes skip or repeat these hours.
        return event.zone == nil || job.timezone == "UTC" || ![1, 2].contains(Int(fields[fields.count - 4]))
    }

    /// Whether jobs ran at the same distance from the start, as far as the failing run `after` got.
    private static func hasSameTimes(_ before: Trace, _ after: Trace) -> Bool {
        let stops = after.offsets(after.stops), runs = after.offsets(after.runs)
        let planned = after.offsets(after.jobs.compactMap(\.next))
        let known = before.offsets(before.runs + before.jobs.compactMap(\.next))
        return before.offsets(before.stops).starts(with: stops) && !(runs + planned).isEmpty
            && before.offsets(before.runs).filter { $0 <= stops.last ?? 0 } == runs
            && planned.allSatisfy(known.contains)
    }
}

extension Trace {
    /// Whole minutes since the start, in order. A running clock adds a few milliseconds of its own.
    func offsets(_ times: [Int64]) -> [Int64] { times.map { ($0 &- start) / 60_000 }.sorted() }

    /// The times of day of past and next runs, as `09:00`.
    func times(in zone: Zone) -> Set<String> {
        let instants = (runs + jobs.compactMap(\.next)).map { Instant(milliseconds: $0) }.filter(\.isWritable)
        return Set(
            instants.map(zone.civil).map { time in
                [time.hour, time.minute].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
            })
    }

    /// Two UTC specs that differ only by one hour, from runs that began at the same time of day.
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
