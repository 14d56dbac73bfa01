import CivilTime
import ScheduleLanguage
import WireJSON

/// Handles `/sentence`, which shows how the schedule grammar reads a sentence.
package enum SentenceControl {
    package static func readSentence(_ request: ControlRequest) throws -> HTTPResponse {
        let text = request.body.text("text") ?? ""
        let name = request.body.text("timezone") ?? "UTC"
        guard let zone = Zone(identifier: name) else {
            throw ControlError.body("unknown time zone \"\(name)\"", hint: "use a name such as Europe/Berlin")
        }
        let now = request.engine.clock.latest
        let api = request.scheduler0
        if api.timetables.spec(text) != nil { return answer(spec: text, timezone: name, zone, now, api) }
        let sentence = ScheduleRequest(prompt: text, zone: zone, now: now)
        switch schedule(sentence) {
        case .refused(let errorResponse):
            throw ControlError(
                status: 422, error: errorResponse.explanation,
                hint: "try a phrase such as \"every weekday at 9am\" or \"on the 1st of each month at noon\"")
        case .jobs(let jobs):
            let plans = jobs.map(Plan.init)
            let next = Set(plans.flatMap { $0.instants(from: now, count: 5, api.timetables) }).sorted().prefix(5)
            return ControlResponse.json([
                "spans": .array(spans(of: sentence)),
                "cronExpression": jobs.first?.cronExpression.map(JSON.string) ?? .null,
                "timezone": .string(jobs.first?.timezone ?? name),
                "next": .array(next.map { .string($0.rfc3339()) }), "jobs": .array(plans.map(\.json)),
            ])
        }
    }

    /// Builds the response for input that is already a cron spec.
    private static func answer(spec: String, timezone: String, _ zone: Zone, _ now: Instant, _ api: Scheduler0)
        -> HTTPResponse
    {
        let secondsFirst = api.quirks.contains(.cronSecondsFirst)
        let end = JSON.int(Int64(spec.utf16.count))
        var plan = Plan(spec: sixFields(spec, secondsFirst: secondsFirst), timezone: timezone)
        let next = plan.instants(from: now, count: 5, api.timetables)
        // Without a start date, the real server would also run the job at once. The date has the zone's offset, because
        // the real server reads a UTC date as local time.
        plan.start = next.first.map { $0.rfc3339(offsetSeconds: zone.offsetSeconds(at: $0)) }
        let words = SpecWords.phrase(spec, secondsFirst: secondsFirst)
        return ControlResponse.json([
            "spans": [["from": 0, "to": end, "means": .string(words)]], "cronExpression": .string(spec),
            "timezone": .string(timezone),
            "next": .array(next.map { .string($0.rfc3339()) }),
            "jobs": [plan.json],
        ])
    }

    /// The same schedule in six fields, which the API documentation and the real server read alike.
    private static func sixFields(_ spec: String, secondsFirst: Bool) -> String {
        let fields = spec.split(whereSeparator: \.isWhitespace)
        guard fields.count == 5 else { return spec }
        return (secondsFirst ? fields + ["*"] : ["0"] + fields).joined(separator: " ")
    }

    private static func spans(of sentence: ScheduleRequest) -> [JSON] {
        let bytes = Array(sentence.prompt.utf8)
        func place(_ byte: Int) -> JSON { .int(Int64(String(decoding: bytes[..<byte], as: UTF8.self).utf16.count)) }
        return readings(for: sentence).map { reading in
            [
                "from": place(reading.source.lowerBound), "to": place(reading.source.upperBound),
                "means": .string(reading.means),
            ]
        }
    }

    /// One job of the sentence, as `POST /jobs` takes it.
    private struct Plan {
        var spec: String?
        var start: String?
        var end: String?
        let timezone: String

        init(spec: String, timezone: String) {
            self.spec = spec
            self.timezone = timezone
        }

        init(_ job: JobConfiguration) {
            timezone = job.timezone
            guard job.recurrence != .none else {
                start = job.startDate ?? job.nextRunAt
                return
            }
            spec = job.cronExpression.map { sixFields($0, secondsFirst: false) }
            start = job.startDate
            end = job.endDate
        }

        func instants(from now: Instant, count: Int, _ timetables: TimetableCache) -> [Instant] {
            let timetable = timetables.timetable(
                spec: spec ?? "", timezone: timezone, start: start.flatMap(Instant.init(rfc3339:)),
                end: end.flatMap(Instant.init(rfc3339:)))
            var instants: [Instant] = []
            var next = timetable.first(from: now, created: now, lastRun: nil)
            while let instant = next, instants.count < count {
                instants.append(instant)
                next = timetable.following(instant, now: instant)
            }
            return instants
        }

        var json: JSON {
            var members: JSONObject = ["timezone": .string(timezone)]
            if let spec { members.append("spec", .string(spec)) }
            if let start { members.append("startDate", .string(start)) }
            if let end { members.append("endDate", .string(end)) }
            return .object(members)
        }
    }
}
