import Scheduler0Testing

/// Prints the microseconds that a run takes with a Swift handler. The argument is the number of runs.
@main
enum SwiftReceiver {
    static func main() async throws {
        let runs = CommandLine.arguments.last.flatMap { Int64($0) } ?? 1
        try await withWorld { world in
            try await world.call("PUT", "settings", ["executionQuota": "unlimited"])
            try await world.deliver { _ in }
            let job: JSON = [
                "spec": "@every 1m", "startDate": "2026-01-01T00:01:00Z", "executorId": 456, "data": "tea",
            ]
            try await world.call("POST", "jobs", job)
            _ = try await world.advance(by: .minutes(runs / 10 + 1))
            let started = ContinuousClock.now
            let succeeded = try await world.advance(by: .minutes(runs)).succeeded
            precondition(succeeded == runs, "\(succeeded) of \(runs) runs succeeded")
            print("microseconds Swift", started.duration(to: .now) / .microseconds(runs))
        }
    }
}
