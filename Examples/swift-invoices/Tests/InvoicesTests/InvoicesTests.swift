import Foundation
import Invoices
import Scheduler0Testing
import Testing

@Test func anInvoiceEveryDay() async throws {
    try await withWorld { world in
        let service = InvoiceService(scheduler: world.client())
        try await world.deliver { await service.handle($0.job, previousRun: $0.lastExecutionDateTime) }
        try await service.subscribe("ACME", from: world.now() + 3600)
        try await world.advance(by: .days(7))
        let invoices = await service.outbox.count { $0 == "ACME" }
        #expect(invoices == 7)
    }
}
