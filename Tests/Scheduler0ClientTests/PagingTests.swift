import Scheduler0API
import Scheduler0Client
import SeededTesting
import TestTraits
import Testing

@Suite(.alone) struct PagingTests {
    @Test func deletingEachJobLeavesNone() async throws {
        try await withFrozenWorld { _, client in
            for _ in 1...5 { _ = try await client.createJobsAndWait(Array(repeating: dailyJob, count: 50)) }
            for try await job in client.jobs() { try await client.deleteJob(job.id, deletedBy: "me") }
            #expect(try await client.listJobs().total == 0)
        }
    }

    @Test(
        arguments: [
            ListQuery<JobColumn>(), .init(limit: 1), .init(limit: 4, orderBy: .spec),
            .init(limit: 3, orderBy: .id, direction: .ascending), .init(limit: 3, offset: 12, orderBy: .id),
            .init(limit: 2, offset: 12, orderBy: .id, direction: .ascending),
        ], [UInt64(1), 2])
    func everyJobThatStaysIsSeenOnce(query: ListQuery<JobColumn>, seed: UInt64) async throws {
        try await withFrozenWorld { _, client in
            var random = SeededGenerator(seed: seed)
            _ = try await client.createJobsAndWait(Array(repeating: dailyJob, count: 40))
            let all = ListQuery(limit: 100, orderBy: query.orderBy, direction: query.direction)
            var staying = try await client.listJobs(all).items.map(\.id)
            let skipped = Set(staying.prefix(Int(query.offset ?? 0)))
            var seen: [Int64] = []
            for try await job in client.jobs(query) {
                seen.append(job.id)
                guard staying.count > 20, let deleted = staying.randomElement(using: &random) else { continue }
                staying.removeAll { $0 == deleted }
                try await client.deleteJob(deleted, deletedBy: "me")
                if Bool.random(using: &random) { _ = try await client.createJobsAndWait([dailyJob]) }
            }
            #expect(seen.filter(staying.contains) == staying.filter { !skipped.contains($0) })
        }
    }

    @Test func pagesThatNeverJoinUpAreAnError() async throws {
        let pages = [#"{"id":1},{"id":2}"#, #"{"id":8},{"id":9}"#].map {
            ScriptedTransport.Step(status: 200, json: #"{"data":{"total":9,"jobs":[\#($0)]}}"#)
        }
        let client = try client(ScriptedTransport((1...50).flatMap { _ in pages }))
        let error = await #expect(throws: Scheduler0Error.self) { try await client.jobs().collected() }
        #expect(error?.description.contains("the pages do not join up") == true)
    }
}
