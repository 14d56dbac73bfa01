import CivilTime
import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// A short account of what happened in a failed test's world, limited to what may explain the failure.
///
/// It is built from the rows as the control API shows them, so their secrets are masked.
struct FailureReport {
    static let shortList = 5
    private static let longList = 8
    private static let bodyCharacters = 300

    let facts: WorldFacts
    let requests: [RequestRow]
    let deliveries: [CompletedDelivery]
    let pending: [JSON]
    /// What the application's clock shows, if the test runner knows.
    let applicationTime: Instant?
    /// How to make the application follow the world's clock, in the test runner's terms.
    let clockAdvice: String?

    /// The lines contain users' text, so pass them through `TestSummary.printable` before printing.
    var lines: [String] {
        let rows = requests.map { JSON.object($0.summary) }
        let parts = [
            clock, otherClock, quota, workers, lastRequests, webhooks, pendingWebhooks, unsentWebhooks, faults,
            ignored(rows), differences(rows), quirks,
        ]
        return parts.flatMap(\.self)
    }

    // MARK: Time

    private var clock: [String] {
        let next = facts.clock.shown("nextDue")
        let state = "clock: \(facts.clock.shown("mode")), \(facts.clock.shown("now"))"
        guard next.isEmpty else { return ["\(state); next run \(next)"] }
        let idle = facts.jobs.filter { !$0.shown("reason").isEmpty }
        return ["\(state); no upcoming run"]
            + idle.map { job in
                let spec = job.shown("spec").isEmpty ? "one-time" : "`\(job.shown("spec"))`"
                return "  job \(job.shown("id")), \(spec): \(job.shown("reason"))"
            }
    }

    private var otherClock: [String] {
        let evidence: String
        if let applicationTime {
            guard applicationTime.distance(from: facts.now) > .minutes(1) else { return [] }
            evidence = "the application's shows \(applicationTime)"
        } else if let date = requests.lazy.compactMap({ $0.date(near: facts.wall) }).first {
            evidence = "the application sent \(date), which is near the wall clock"
        } else {
            return []
        }
        let advice = clockAdvice ?? "Give the application the world's time: GET /__admin/clock."
        return ["the clocks differ: \(evidence)", "  \(advice)"]
    }

    private var quota: [String] {
        guard let notice = facts.quotaNotice else { return [] }
        return ["quota: \(notice)", "  To lift it, use the setting executionQuota \"unlimited\"."]
    }

    private var workers: [String] { section("workers:", facts.workerNotices.map { ["  \($0)"] }) }

    // MARK: Requests

    private var lastRequests: [String] {
        if requests.isEmpty { return ["requests: none; a client reaches this world at \(facts.url)"] }
        var lines = [requests.count > Self.longList ? "requests, the last \(Self.longList):" : "requests:"]
        for request in requests.suffix(Self.longList) {
            let row = JSON.object(request.summary)
            lines.append("  \(request.status == 0 ? "---" : "\(request.status)") \(title(row))\(cause(row))")
            if request.notes.fault == nil, request.status >= 400 { lines += explanation(of: request) }
        }
        return lines
    }

    /// What the client was told, and what would have been right.
    private func explanation(of request: RequestRow) -> [String] {
        guard let document = try? APIDocument.builtIn.get().contract else { return [] }
        let row = request.whole(document)
        let advice = row["nearest"]?.arrayValue?.first.map { "did you mean \($0.shown)?" } ?? row.shown("hint")
        return details([responseBody(of: row), advice])
    }

    private func ignored(_ rows: [JSON]) -> [String] {
        let items = rows.flatMap { row in
            (row["ignored"]?.arrayValue ?? []).map {
                ["  \(row.shown("method")) \(row.shown("path")): \($0.shown("sentence"))"]
            }
        }
        return section("ignored input:", items)
    }

    private func differences(_ rows: [JSON]) -> [String] {
        let differences = facts.differences.map {
            ["  \($0.shown("name")): \($0.shown("sentence"))"] + details([$0.shown("instead")])
        }
        let violations = rows.flatMap { row in
            (row["violations"]?.arrayValue ?? []).map {
                ["  \(title(row)), \($0.shown("in")) \($0.shown("pointer")): \($0.shown("sentence"))"]
            }
        }
        return section("differences from the real server, and contract violations:", differences + violations)
    }

    /// The core does not note the quirks of unset dates, since it asks for them in every response.
    private var quirks: [String] {
        let shown = facts.dateQuirks.filter { quirk in
            let field = quirk == .lastExecutionUnset ? "\"lastExecutionDate\":" : ""
            let unset = Array("\(field)\"0001-01-01T00:00:00Z\"".utf8)
            return requests.contains { $0.responseBody.firstRange(of: unset) != nil }
        }
        let met = facts.metQuirks + shown.filter { !facts.metQuirks.contains($0) }
        let items = met.map { ["  \($0.name): \($0.facts.server)"] + details([$0.facts.instead]) }
        return section("quirks of the real server that the test met:", items, limit: items.count)
    }

    // MARK: Webhooks and faults

    /// Webhooks that failed in the same way share one line, which shows the last response.
    private var webhooks: [String] {
        var arrived = Groups(), failed = Groups()
        for delivery in deliveries {
            let row = JSON.object(delivery.summary)
            var place = row.shown("url").replacing("\(facts.url)/__sink/", with: "the sink ")
            if let redirect = delivery.delivered.redirects.last { place += " (redirected, as \(redirect.method))" }
            if delivery.delivered.outcome.succeeded {
                arrived.add(delivery, to: place)
            } else {
                let jobs = delivery.delivery.cause.jobs.map(\.shown).joined(separator: ", ")
                failed.add(delivery, to: "job \(jobs) to \(place): \(row.shown("reason"))\(cause(row))")
            }
        }
        var places = arrived.all.prefix(Self.shortList).map { "\($0.count) at \($0.name)" }
        if arrived.all.count > places.count { places.append("and at \(arrived.all.count - places.count) more") }
        let failures = failed.all.suffix(Self.shortList).map { group in
            let row = group.last.whole
            let times = group.count > 1 ? ", \(group.count) times" : ""
            return ["  \(row.shown("at")) \(group.name)\(times)"] + details([responseBody(of: row)])
        }
        let part = failed.all.count > failures.count ? ", the last \(failures.count) of \(failed.all.count) kinds" : ""
        return (places.isEmpty ? [] : ["webhooks that arrived: \(places.joined(separator: ", "))"])
            + section("webhooks that failed\(part):", failures)
    }

    private var pendingWebhooks: [String] {
        let items = pending.map { row in
            let jobs = (row["jobIds"]?.arrayValue ?? []).map(\.shown).joined(separator: ", ")
            let subject = jobs.isEmpty ? "a test invocation" : "job \(jobs)"
            let seconds = (row["milliseconds"]?.intValue ?? 0) / 1000
            return ["  \(row.shown("at")) \(subject) to \(row.shown("url")): no response after \(seconds) s"]
        }
        return section("webhooks that are still being handled:", items)
    }

    private var unsentWebhooks: [String] {
        section("runs without a webhook:", facts.unsentWebhookNotices.map { ["  \($0)"] })
    }

    private var faults: [String] {
        let items = facts.faults.map { fault in
            let applied = fault.shown("applied") == "1" ? "once" : "\(fault.shown("applied")) times"
            let left = fault.shown("left").isEmpty ? "" : ", \(fault.shown("left")) left"
            return ["  \(fault.shown("name")): applied \(applied)\(left)"]
        }
        return section("faults:", items)
    }

    // MARK: Wording

    /// Lists each distinct item once under the heading. A section without items is left out.
    private func section(_ heading: String, _ items: [[String]], limit: Int = FailureReport.longList) -> [String] {
        var seen: Set<[String]> = []
        let distinct = items.filter { seen.insert($0).inserted }
        guard !distinct.isEmpty else { return [] }
        let rest = distinct.count > limit ? ["  and \(distinct.count - limit) more"] : []
        return [heading] + distinct.prefix(limit).flatMap(\.self) + rest
    }

    private func details(_ texts: [String]) -> [String] { texts.filter { !$0.isEmpty }.map { "      \($0)" } }

    private func responseBody(of row: JSON) -> String {
        guard let body = row["answer"]?["body"] else { return "" }
        let words = (body["data"] ?? body).shown.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return PlainText.short(words, Self.bodyCharacters)
    }

    private func cause(_ row: JSON) -> String { row.shown("fault").isEmpty ? "" : "  (fault \(row.shown("fault")))" }

    private func title(_ row: JSON) -> String {
        let path = row.shown("path"), query = row.shown("query")
        let target = path.hasPrefix("/api/v1/") ? String(path.dropFirst("/api/v1".count)) : path
        return "\(row.shown("method")) \(target)" + (query.isEmpty ? "" : "?\(query)")
    }
}

/// Deliveries by a description that they share, in the order of their first appearance.
private struct Groups {
    private(set) var all: [(name: String, count: Int, last: CompletedDelivery)] = []
    private var places: [String: Int] = [:]

    mutating func add(_ delivery: CompletedDelivery, to name: String) {
        if let place = places[name] {
            all[place] = (name, all[place].count + 1, delivery)
        } else {
            places[name] = all.count
            all.append((name, 1, delivery))
        }
    }
}

extension RequestRow {
    /// A date in the request that was probably computed from the wall clock and not from the world's.
    fileprivate func date(near wall: Instant) -> Instant? {
        guard wall.distance(from: notes.at) > .days(1) else { return nil }
        let body = (try? JSON.parse(call.body)) ?? .null
        let fields: [String] = (body.arrayValue ?? [body]).flatMap { object in
            ["startDate", "endDate", "run_date", "start_date", "end_date"].map { object.shown($0) }
        }
        return (fields + call.query.map(\.value)).compactMap { Instant(text: $0, in: .utc) }.first { date in
            date.distance(from: wall) < min(.days(32), date.distance(from: notes.at))
        }
    }
}

extension Instant {
    fileprivate func distance(from other: Instant) -> Span { max(self - other, other - self) }
}
