import APSchedulerTriggers
import CivilTime
import Testing

/// What the triggers do, by example; `IntegrationTests/flask/triggers.py` compares thousands with APScheduler itself.
@Suite("APScheduler's triggers")
struct TriggerTests {
    private let paris = Zone(identifier: "Europe/Paris").map(ZonedTime.Clock.zone) ?? .zone(.utc)

    private func date(_ text: String) throws -> ZonedTime { try ZonedTime(reading: text, clock: paris) }

    /// The first runs from a moment in Paris.
    private func runs(_ trigger: Trigger, from: String, _ count: Int = 3) throws -> [String] {
        var found: [String] = []
        var run = trigger.first(from: try date(from).microsecondsSinceEpoch, chance: 0)
        while let next = run, found.count < count {
            found.append("\(next)")
            run = trigger.next(after: next, chance: 0)
        }
        return found
    }

    private func cron(_ fields: [CronTrigger.Field: String]) throws -> Trigger {
        .cron(try CronTrigger(fields: fields, bounds: TriggerBounds(clock: paris)))
    }

    @Test func `fields that are left out are low below the finest, and any above it`() throws {
        let trigger = try cron([.hour: "2"])
        #expect(try runs(trigger, from: "2031-01-01 02:00:01", 1) == ["2031-01-02T02:00:00+01:00"])
    }

    @Test func `days can be named by their place in the month`() throws {
        let trigger = try cron([.day: "2nd fri,last"])
        #expect(
            try runs(trigger, from: "2031-01-01") == [
                "2031-01-10T00:00:00+01:00", "2031-01-31T00:00:00+01:00", "2031-02-14T00:00:00+01:00",
            ])
    }

    @Test func `a time that clocks skip is named all the same`() throws {
        let trigger = try cron([.hour: "2", .minute: "30"])
        #expect(try runs(trigger, from: "2031-03-30", 1) == ["2031-03-30T02:30:00+01:00"])
    }

    @Test func `a time that comes twice runs twice`() throws {
        let trigger = try cron([.hour: "2", .minute: "30"])
        #expect(
            try runs(trigger, from: "2031-10-26") == [
                "2031-10-26T02:30:00+02:00", "2031-10-26T02:30:00+01:00", "2031-10-27T02:30:00+01:00",
            ])
    }

    @Test func `an interval goes by elapsed time`() throws {
        let start = try date("2031-10-25 12:00:00")
        let day = IntervalTrigger(interval: 86_400_000_000, start: start, bounds: TriggerBounds(clock: paris))
        #expect(
            try runs(.interval(day), from: "2031-10-25 12:00:01", 2) == [
                "2031-10-26T11:00:00+01:00", "2031-10-27T11:00:00+01:00",
            ])
    }

    @Test func `runs that were missed are passed over at once`() throws {
        let start = try date("2020-01-01")
        let second = Trigger.interval(
            IntervalTrigger(interval: 1_000_000, start: start, bounds: TriggerBounds(clock: paris)))
        let now = try date("2031-01-01 00:00:00.500000").microsecondsSinceEpoch
        #expect(second.next(after: start, notBefore: now, chance: 0)?.description == "2031-01-01T00:00:01+01:00")
    }

    @Test(
        arguments: [
            (
                [.minute: "60"],
                "Error validating expression '60': the last value (60) is higher than the maximum value (59)"
            ),
            ([.minute: "x", .month: "may-apr"], "The minimum value in a range must not be higher than the maximum"),
            ([.dayOfWeek: "1st fri"], "Unrecognized expression \"1st fri\" for field \"day_of_week\""),
        ] as [([CronTrigger.Field: String], String)])
    func `errors have APScheduler's messages`(fields: [CronTrigger.Field: String], words: String) {
        let error = #expect(throws: TriggerError.self) { try CronTrigger(fields: fields, bounds: TriggerBounds()) }
        #expect(error?.description == words)
    }
}
