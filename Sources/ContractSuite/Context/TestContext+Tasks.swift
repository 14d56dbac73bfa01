import ContractReport
import HTTPSyntax
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Creates jobs, and waits for async tasks.
extension TestContext {
    /// Creates jobs and waits for their async task.
    func made(by client: Scheduler0, _ jobs: [JobCreate]) async throws -> [Job] {
        try await self.jobs(ofTask: submit(jobs, by: client), by: client)
    }

    func jobs(ofTask id: String, by client: Scheduler0) async throws -> [Job] {
        let task = try await finishedTask(id, by: client)
        guard let made = try? JSONDecoder().decode([Job].self, from: Data(task.output.utf8)) else {
            throw Mismatch(expected: "the jobs in the task's output", found: "\"\(ValueText.of(task.output))\"")
        }
        return withStoredIDs(made)
    }

    /// Reports an output whose jobs have each other's IDs, and corrects them, so that no other check is blamed.
    private func withStoredIDs(_ output: [Job]) -> [Job] {
        func contents(_ job: Job) -> [String?] {
            [job.spec ?? "", job.data ?? "", job.status?.rawValue, job.timezone]
                + [job.projectID, job.executorID, job.retryMax].map { String($0 ?? 0) }
        }
        // The guard has just read each of these jobs.
        let memory = recorder.state.withLock { $0.guarded }
        var stored = output.compactMap { memory.fields(of: RowID(collection: "jobs", id: $0.id)) }
            .compactMap { try? JSONDecoder().decode(Job.self, from: Data($0.serialized())) }
        guard let wrong = zip(output, stored).first(where: { contents($0) != contents($1) }) else { return output }
        var corrected = output
        for index in output.indices {
            guard let match = stored.firstIndex(where: { contents($0) == contents(output[index]) }) else {
                return output
            }
            corrected[index].id = stored.remove(at: match).id
        }
        recorder.addToCheck(
            recorder.finding(
                cause: "a task gives its jobs each other's IDs",
                "a task's output gives the ID \(wrong.0.id) to one job of its batch, but another is stored under it",
                advice: "give each job in the output the ID under which it is stored"))
        return corrected
    }

    /// Posts jobs and returns their task's ID, from `Location` if the response body cannot be decoded.
    func submit(_ jobs: [JobCreate], by client: Scheduler0) async throws -> String {
        try requireTasks()
        do throws(Scheduler0Error) {
            return try await client.createJobs(jobs)
        } catch {
            let location = recorder.last?.exchange.responseHeaders["Location"]
            guard case .undecodable(status: 202, _, _) = error, let id = location?.split(separator: "/").last
            else { throw error }
            return String(id)
        }
    }

    /// Waits for a task. After one has not ended, the checks that need another are skipped.
    @discardableResult
    func finishedTask(_ id: String, by client: Scheduler0) async throws -> AsyncTask {
        try requireTasks()
        // The server holds back its response while the task runs.
        var client = client
        client.timeout = options.taskTimeout
        do throws(Scheduler0Error) {
            return try await client.waitForTask(
                id, atMost: isCached ? .zero : options.taskTimeout, every: .milliseconds(50))
        } catch {
            if let task = await readAgain(id, by: client, after: error) { return task }
            guard case .timedOut = error, !isCached else { throw error }
            recorder.state.withLock { state in
                state.hasStalledTask = true
                state.report.outage = "an async task has not ended"
            }
            forgetMissingResponses()
            throw recorder.obstruct(
                cause: "an async task does not end",
                "an async task has not ended within \(Self.text(options.taskTimeout)), so the checks that need a task were skipped",
                advice: "find out why the server does not finish its tasks, or raise --timeout")
        }
    }

    /// If a task ends while the real server handles its GET, that gets no response or a 404. The next one works.
    /// Observed: observed 8 (C6).
    private func readAgain(_ id: String, by client: Scheduler0, after error: Scheduler0Error) async -> AsyncTask? {
        let isSilent = if case .timedOut = error { !isRecorded || recorder.last?.exchange.status == nil } else { false }
        guard isSilent || error.status == 404 else { return nil }
        let response = isSilent ? "no response" : "a 404"
        var finding = recorder.finding(
            cause: "a task can be read only at the second attempt",
            "the GET of a task that has ended got \(response), and worked when it was repeated",
            advice: "on the real server this is a race; --profile server accepts it")
        finding.expectation = .init(expected: "the task", found: response, about: .value("task"))
        var client = client
        client.timeout = min(options.timeout, .seconds(5))
        guard let task = try? await client.waitForTask(id, atMost: client.timeout) else { return nil }
        forgetMissingResponses()
        if isRecorded { recorder.addToCheck(finding) }
        return task
    }

    /// The missing response is not a second fault.
    private func forgetMissingResponses() {
        recorder.state.withLock { state in
            state.seen.findings.removeAll { $0.operationID == "getAsyncTask" && $0.exchange?.status == nil }
        }
    }

    /// Skips the current check if an earlier task has not ended.
    func requireTasks() throws {
        if recorder.state.withLock({ $0.hasStalledTask }) { throw skipped(because: SkipReason.stalledTask) }
    }
}
