import Foundation
import Scheduler0API
import Scheduler0Client

/// Sends each customer a daily invoice. Its test passes, and it has two bugs that a sweep finds.
public actor InvoiceService {
    public private(set) var outbox: [String] = []
    private let scheduler: Scheduler0

    public init(scheduler: Scheduler0) { self.scheduler = scheduler }

    /// Sends the customer an invoice every 24 hours, beginning at `start`.
    public func subscribe(_ customer: String, from start: Date) async throws {
        let job = JobCreate(
            projectID: 123, timezone: "UTC", executorID: 456, spec: "@every 24h", data: customer,
            startDate: Timestamp(start), retryMax: 1, createdBy: "invoices")
        do {
            _ = try await scheduler.createJobsAndWait([job], atMost: .seconds(5))
        } catch .unreachable {
            _ = try await scheduler.createJobsAndWait([job], atMost: .seconds(5))
        }
    }

    /// Handles the scheduler's webhook.
    public func handle(_ job: Job, previousRun: Timestamp?) {
        guard let customer = job.data else { return }
        outbox.append(customer)
    }
}
