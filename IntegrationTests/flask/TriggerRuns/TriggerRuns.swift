import APSchedulerTriggers
import CivilTime
import WireJSON

/// Answers questions about triggers, for `triggers.py`: one JSON object a line in, one a line out.
///
/// A question has the trigger's parameters, `now` (microseconds since the epoch), `chance` (where in the jitter runs fall)
/// and `count`; the response has the cron fields as they are shown, and that many runs, or an error.
@main
enum TriggerRuns {
    private struct NoQuestion: Error {
        let line: String
    }

    static func main() throws {
        while let line = readLine() {
            guard let question = try JSON.parse(line).objectValue else { throw NoQuestion(line: line) }
            do { print(JSON.object(try answer(question)).text) } catch let error as TriggerError {
                print((["error": .string("\(error)")] as JSON).text)
            }
        }
    }

    private static func answer(_ question: JSONObject) throws -> JSONObject {
        guard let now = question["now"]?.intValue, let count = question["count"]?.intValue,
            let chance = question["chance"]?.doubleValue
        else { throw NoQuestion(line: JSON.object(question).text) }
        let trigger = try trigger(question, now: now)
        var runs: [JSON] = []
        var run = trigger.first(from: now, chance: chance)
        while let found = run {
            runs.append(.string("\(found)"))
            if runs.count == Int(count) { break }
            run = trigger.next(after: found, chance: chance)
        }
        var fields = JSONObject()
        if case .cron(let cron) = trigger {
            for (field, text) in cron.fields { fields.append(field.rawValue, .string(text)) }
        }
        return ["fields": .object(fields), "runs": .array(runs)]
    }

    private static func trigger(_ question: JSONObject, now: Int64) throws -> Trigger {
        guard let zone = Zone(identifier: question["timezone"]?.stringValue ?? "UTC") else {
            throw NoQuestion(line: JSON.object(question).text)
        }
        var bounds = TriggerBounds(clock: .zone(zone), jitter: question["jitter"]?.doubleValue)
        bounds.start = try date("start_date", question, zone)
        bounds.end = try date("end_date", question, zone)
        if let date = try date("run_date", question, zone) { return .date(date) }
        if let interval = question["interval"]?.intValue {
            guard let start = bounds.start ?? IntervalTrigger.start(after: interval, from: now, clock: bounds.clock)
            else {
                throw TriggerError.yearOutOfRange(10_000)
            }
            return .interval(IntervalTrigger(interval: interval, start: start, bounds: bounds))
        }
        var fields: [CronTrigger.Field: String] = [:]
        for field in CronTrigger.Field.allCases { fields[field] = question[field.rawValue]?.stringValue }
        return .cron(try CronTrigger(fields: fields, bounds: bounds))
    }

    private static func date(_ key: String, _ question: JSONObject, _ zone: Zone) throws -> ZonedTime? {
        guard let text = question[key]?.stringValue else { return nil }
        return try ZonedTime(reading: text, clock: .zone(zone))
    }
}
