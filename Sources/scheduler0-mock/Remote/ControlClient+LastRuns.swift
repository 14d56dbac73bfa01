import CivilTime
import OpenAPIContract

extension ControlClient {
    /// A job's last runs, newest first. They come from the timeline, because the delivery log is empty after a restart,
    /// and not every run sends a webhook.
    ///
    /// - Parameter webhooks: The job's last webhooks, newest first. They order the runs of one instant.
    func lastRuns(of job: ListedJob, count: Int, webhooks: [Remote.Webhook]) throws -> [Remote.Run] {
        guard let last = job.last else { return [] }
        var rest = try runs(of: job, until: last.at.instant, atLeast: count)
        if job.isHeld || rest.isEmpty { rest = [last] + rest.filter { $0.at.instant != last.at.instant } }
        var ordered: [Remote.Run] = []
        while ordered.count < count, let instant = rest.first?.at.instant {
            let later = ordered.count { $0.at.instant == instant }
            let webhook = webhooks.filter { $0.at.instant == instant }.dropFirst(later).first
            let hasFailed = ordered.isEmpty ? last.hasFailed : webhook.map { $0.outcome != "success" }
            let index = rest.firstIndex { $0.at.instant == instant && $0.hasFailed == hasFailed }
            ordered.append(rest.remove(at: index ?? 0))
        }
        return ordered
    }

    /// The timeline joins runs that are up to a second apart. So the runs of an instant are those that are missing from a
    /// timeline which ends just before it.
    private func runs(of job: ListedJob, until end: Instant, atLeast count: Int) throws -> [Remote.Run] {
        let start = end - Span.days(90)
        func marks(until end: Instant) throws -> [Remote.TimelineMark] {
            guard start < end else { return [] }
            let id = PercentEncoding.segment(job.id.text)
            let path = "timeline?jobs=\(id)&from=\(start)&to=\(end)&step=1000&lanesOnly=true"
            return try call("GET", path).required("lanes", as: [Remote.TimelineLane].self).flatMap(\.pastMarks)
        }
        var runs: [Remote.Run] = []
        var current = try marks(until: end)
        while runs.count < count, let instant = current.map(\.until.instant).max() {
            let earlier = try marks(until: instant - Span.milliseconds(1))
            for mark in current.reversed() where mark.until.instant == instant {
                let missing = current.runCount(in: mark.state) - earlier.runCount(in: mark.state)
                runs += repeatElement(Remote.Run(lastOf: mark), count: min(max(missing, 1), count))
            }
            current = earlier
        }
        return runs
    }
}

extension [Remote.TimelineMark] {
    fileprivate func runCount(in state: String) -> Int {
        filter { $0.state == state }.reduce(0) { $0 + Int($1.runs ?? 0) }
    }
}
