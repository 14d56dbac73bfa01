public import Scheduler0API

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

extension Scheduler0 {
    /// Waits until an async task has ended.
    ///
    /// A server holds the request for up to about 30 seconds, and may then return a task that has not ended.
    /// In that case this method polls again. A task that has just ended can be returned without
    /// its output (measured on the 2024 server), so such a task is read up to five more times.
    ///
    /// - Parameters:
    ///   - limit: The total time to wait. The client's timeout also applies to each request.
    ///   - interval: The minimum time between two requests, for servers that respond at once.
    /// - Throws: ``Scheduler0Error/taskFailed(_:)`` if the task fails, ``Scheduler0Error/timedOut(after:)`` if it does
    ///   not end within `limit`, or the error of a request that fails.
    @discardableResult
    public func waitForTask(
        _ requestID: String, atMost limit: Duration = .seconds(120), every interval: Duration = .milliseconds(100),
        account: Int64? = nil
    ) async throws(Scheduler0Error) -> AsyncTask {
        let clock = ContinuousClock()
        let end = clock.now + limit
        var rereads = 0
        while true {
            let asked = clock.now
            let task = try await getAsyncTask(requestID, account: account)
            switch task.state {
            case .success where task.output.isEmpty && rereads < 5, .failed where task.output.isEmpty && rereads < 5:
                rereads += 1
                if rereads == 1 { continue }
            case .success: return task
            case .failed: throw .taskFailed(task)
            case .notStarted, .inProgress, nil: break
            }
            guard clock.now < end else { throw .timedOut(after: limit) }
            do { try await clock.sleep(until: min(asked + interval, end)) } catch { throw .cancelled }
        }
    }

    /// Creates jobs, and waits until the server's task has stored them.
    ///
    /// - Returns: The created jobs, in the order in which they were given.
    /// - Throws: What ``createJobs(_:account:)`` or ``waitForJobs(ofTask:atMost:account:)`` throws. Call those two
    ///   yourself if you need the task's ID after every kind of error.
    @discardableResult
    public func createJobsAndWait(
        _ jobs: [JobCreate], atMost limit: Duration = .seconds(120), account: Int64? = nil
    ) async throws(Scheduler0Error) -> [Job] {
        try await waitForJobs(ofTask: createJobs(jobs, account: account), atMost: limit, account: account)
    }

    /// Waits for the task that ``createJobs(_:account:)`` has begun, and returns its jobs. It is safe to repeat.
    ///
    /// - Throws: An error that names the task, unless it is a timeout, a cancellation or a redirect. If the server has
    ///   run the task twice, the error is ``Scheduler0Error/undecodable(status:reason:body:)``, because its jobs may
    ///   exist twice.
    @discardableResult
    public func waitForJobs(
        ofTask requestID: String, atMost limit: Duration = .seconds(120), account: Int64? = nil
    ) async throws(Scheduler0Error) -> [Job] {
        do throws(Scheduler0Error) {
            return try await waitForTask(requestID, atMost: limit, account: account).createdJobs()
        } catch {
            throw error.naming(task: requestID)
        }
    }
}

extension AsyncTask {
    /// The output of a task that was run again after a change of leader. Read in source: server-behaviour 5.
    private struct RepeatedOutput: Decodable {
        let data: [Int64]
    }

    fileprivate func createdJobs() throws(Scheduler0Error) -> [Job] {
        let json = Data(output.utf8)
        do {
            return try JSONDecoder().decode(ShapeChecked<[Job]>.self, from: json).content
        } catch {
            let reason =
                if let ids = try? JSONDecoder().decode(RepeatedOutput.self, from: json).data {
                    "the server ran the task again, so the jobs \(ids) exist and may each have a duplicate"
                } else {
                    "the task's output: \(DecodingWords.message(for: error))"
                }
            throw .undecodable(status: 200, reason: reason, body: output)
        }
    }
}
