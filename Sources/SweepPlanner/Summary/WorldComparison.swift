import CivilTime

/// How the world of a variant differs from that of the passing run, in words.
struct WorldComparison {
    private(set) var differences: [String] = []

    /// - Parameter neutral: A passing run in the same season, with which times of day are compared.
    init(_ trace: Trace, passing: Trace, neutral: Trace?, _ variant: Variant) {
        let creations = [trace, passing].map { $0.calls.count { $0.operation == OperationID.createJobs } }
        if creations[0] >= creations[1] || trace.jobCount > passing.jobCount {
            count("job", trace.jobCount, passing.jobCount)
        }
        // A test that failed before it advanced the clock has fewer runs for that reason alone.
        let gotAsFar = trace.stops.count >= passing.stops.count
        if gotAsFar || trace.fired > passing.fired { count("run", trace.fired, passing.fired) }
        if gotAsFar || trace.webhooks > passing.webhooks { count("accepted webhook", trace.webhooks, passing.webhooks) }
        if trace.failedWebhooks > 0 { count("failed webhook", trace.failedWebhooks, passing.failedWebhooks) }
        for route in Set(trace.calls.filter(\.isFromApplication).compactMap(\.route)).sorted() {
            let calls = trace.calls.filter { $0.route == route }
            let (found, usual) = (trace.carriedOut(route), passing.carriedOut(route))
            // A test that failed early never reached its later calls, so those must not count as dropped.
            let wasDropped = found < usual && gotAsFar && calls.contains { $0.isFaulted && !$0.succeeded }
            if calls[0].isWrite, found > usual || wasDropped && calls.count >= usual {
                differences.append("\(route) carried out \(counted(found, "time")) instead of \(usual)")
            }
            let statuses = Set((passing.calls.filter { $0.route == route } + calls.filter(\.isFaulted)).map(\.status))
            if let error = calls.first(where: { $0.status >= 400 && !statuses.contains($0.status) }) {
                differences.append("\(route) returned \(error.status)")
            }
        }
        differences += trace.withheld.map { "a webhook to \($0) was withheld, which a reproduction would send" }
        list("schedule", trace.schedules, passing.schedules)
        guard case .start(let event, _) = variant else { return }
        let named = trace.jobs.first { $0.timezone != "UTC" }.flatMap { Zone(identifier: $0.timezone) }
        if let zone = event.zone.map({ named ?? $0 }) {
            list("local time (\(zone))", trace.times(in: zone), (neutral ?? passing).times(in: zone))
        } else if let first = trace.runs.min() ?? trace.jobs.compactMap(\.next).min() {
            differences.append("first run at \(Instant(milliseconds: first))")
        }
    }

    private mutating func count(_ noun: String, _ found: Int, _ usual: Int) {
        if found != usual { differences.append("\(counted(found, noun)) instead of \(usual)") }
    }

    private mutating func list(_ noun: String, _ found: Set<String>, _ usual: Set<String>) {
        func text(_ items: Set<String>) -> String {
            ([items.sorted().prefix(3).joined(separator: ", ")] + andMore(items.count - 3)).joined(separator: " ")
        }
        let new = found.subtracting(usual)
        if !new.isEmpty, !usual.isEmpty { differences.append("\(noun) \(text(new)) instead of \(text(usual))") }
    }
}

/// The end of a list from which `omitted` items were left out, or nothing if there are none.
func andMore(_ omitted: Int) -> [String] { omitted > 0 ? ["and \(omitted) more"] : [] }

/// Returns a count with its noun, such as `1 job` or `2 jobs`.
package func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }
