import Foundation
import MockServer
import Scheduler0Testing
import TestTraits
import Testing

/// The types of Swift and Foundation work where a programmer would try them.
@Suite(.alone) struct StandardTypeTests {
    private struct Offline: Transport {
        func exchange(_ request: TransportRequest, timeout: Duration) throws(TransportError) -> TransportResponse {
            throw .unreachable(request.url)
        }
    }

    /// 2026-07-01T00:00:00Z.
    private let july = Date(timeIntervalSince1970: 1_782_864_000)
    private let count = 5
    private let duration = Duration.seconds(5)

    @Test func releasedFormsAreNotAmbiguous() async throws {
        let seconds = Span.seconds
        #expect(
            [seconds(5), .seconds(.init(count)), .seconds(Int64(count))].map(\.milliseconds) == [5000, 5000, 5000])
        #expect(Span.milliseconds(.max).milliseconds == .max)
        #expect(Timestamp(july, in: .init(identifier: "UTC")!) == Timestamp(july, in: .utc))
        #expect(JobUpdate(modifiedBy: "me", timezone: "UTC", endDate: nil).endDate == ExecutionQuery().endDate)
        #expect(TestWorld.Fault.jobGone.where(job: nil).where(job: 1) == .jobGone.where(job: .init(Int64(1))))
        try await withWorld(.init(now: .init(july), webhookTimeout: .atMost(.seconds(5)))) { world in
            try await world.freeze(at: .init(july))
            try await world.advance(by: .zero)
            #expect(try await world.advance(by: .seconds(5)).to.date == july + 5)
        }
    }

    @Test func theClockTakesDatesDurationsAndIntegers() async throws {
        try await withWorld(.init(now: july, webhookTimeout: .atMost(duration))) { world in
            try await world.advance(by: duration)
            try await world.advance(by: duration, waitForWorkers: true)
            try await world.advance(by: .seconds(count))
            try await world.advance(by: .seconds(0.5))
            #expect(try await world.advance(by: .days(count)).to == "2026-07-06T00:00:15.5Z")
            try await world.freeze(at: july)
            #expect(try await world.advance(to: july + 1).from.date == july)
            #expect(try await world.advance(to: july + 2, waitForWorkers: true).to.date == july + 2)
        }
        try await MockServer.withServer { server in
            let world = try server.world("handle")
            try await world.freeze(at: july)
            #expect(try await world.advance(by: duration).to.rfc3339() == "2026-07-01T00:00:05Z")
        }
    }

    @Test func faultsTakeDurations() {
        let span = Span.seconds(5)
        #expect(TestWorld.Fault.slow(delay: duration, jitter: duration) == .slow(delay: span, jitter: span))
        #expect(TestWorld.Fault.drip(bytes: 1, delay: duration) == .drip(bytes: 1, delay: span))
        #expect(TestWorld.Fault.lateRun(by: duration).lasting(duration) == .lateRun(by: span).lasting(span))
        #expect(TestWorld.Fault.webhookSlow(delay: duration) == .webhookSlow(delay: .seconds(count)))
    }

    @Test func aJobsIDSelectsIt() async throws {
        let row: JSON = ["executorId": 456, "spec": "0 0 9 * * *", "data": "user \(count)"]
        try await withWorld(.init(seed: .document(["extends": "quickstart", "jobs": [row]]))) { world in
            let job = try await world.api.getJob(1)
            #expect(job.data == "user 5")
            #expect(try await world.run(job.id).state == .success)
            #expect(try await world.sink().wait(for: 1, within: duration).count == 1)
            try await world.fault(.webhookStatus(500).where(job: job.id))
            #expect(try await world.run(1).state == .failed)
        }
    }

    @Test func aJobsDatesGetTheOffsetOfItsZone() throws {
        let paris = try #require(TimeZone(identifier: "Europe/Paris"))
        let expected: Timestamp = "2026-07-01T02:00:00+02:00"
        #expect(Timestamp(july, in: paris) == expected)
        #expect(JobCreate(projectID: 1, timezone: paris, startDate: july).startDate == expected)
        #expect(JobUpdate(modifiedBy: "me", timezone: paris, endDate: july).endDate == expected)
        #expect(Timestamp(july) != expected && expected.date == july)
        #expect(ExecutionQuery(startDate: july).startDate == Timestamp(july))
    }

    @Test(arguments: [Double.nan, .infinity, -.infinity]) func anImpossibleDateIsRejected(seconds: Double) async throws
    {
        let date = Date(timeIntervalSince1970: seconds)
        let paris = try #require(TimeZone(identifier: "Europe/Paris"))
        #expect(Timestamp(date).date == nil && Timestamp(date, in: paris).date == nil)
        try await withWorld { world in
            let job = JobCreate(projectID: 123, timezone: paris, spec: "@daily", startDate: date)
            await #expect(throws: Scheduler0Error.self) { try await world.api.createJobs([job]) }
            await #expect(throws: TestWorld.Failure.self) { try await world.freeze(at: date) }
        }
    }

    @Test func aDurationIsRoundedAndClamped() {
        let durations: [Duration] = [.seconds(0.3), .microseconds(-1600), .seconds(Int64.max) * 2]
        #expect(durations.map { Span($0).milliseconds } == [300, -2, .max])
    }

    @Test func aWorldsClientTakesATransport() async throws {
        try await withWorld { world throws in
            await #expect(throws: Scheduler0Error.unreachable("\(world.baseURL)/api/v1/jobs/1")) {
                try await world.client(transport: Offline()).getJob(1)
            }
            #expect(try await world.client(transport: HTTPTransport()).listProjects().total == 1)
        }
    }
}
