import Foundation
import Testing

/// SwiftPM rejects two targets with one name, so a new module with a common name would break users' packages.
@Suite struct ModuleNameTests {
    private let released: Set = [
        "APSchedulerTriggers", "BodyCoding", "CivilTime", "ContractProxy", "ContractReport", "ContractSuite", "Cron",
        "HTTPSyntax", "MockCore", "MockEngine", "MockServer", "OpenAPIContract", "ScheduleLanguage", "Sockets",
        "SweepPlanner", "WireJSON",
    ]

    @Test func aNewModuleHasScheduler0InItsName() throws {
        let folders = try FileManager.default.contentsOfDirectory(atPath: TidyTests.root.path + "/Sources")
        #expect(Set(folders.filter { !$0.hasPrefix(".") && !$0.lowercased().contains("scheduler0") }) == released)
    }
}
