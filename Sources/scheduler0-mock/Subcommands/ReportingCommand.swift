import ArgumentParser
import ContractReport
import MockCore
import MockServer

/// A command with `--report`. It writes its reports even if it ends without a result, or CI would show those of an
/// earlier run.
protocol ReportingCommand: ParsableCommand {
    var reports: ReportFlags { get }
    /// Nil if these options ask for no run that has a report.
    var reportKind: Report.Kind? { get }
}

extension ReportingCommand {
    /// Writes reports that name the error, unless the run has written its own.
    func reportEarlyEnd(_ error: any Error, _ environment: Environment) throws {
        guard let reportKind, !ReportFlags.hasWritten else { return }
        let name = Self.configuration.commandName ?? ""
        var report = try LiveReport.emptyReport(of: .standard)
        (report.kind, report.target) = (reportKind, "scheduler0-mock \(name)")
        let failure = error as? CommandFailure ?? .cannotStart("\(error)")
        if let message = failure.message {
            report.abandon(name, because: String(message.trimmingPrefix("\(name): ").prefix { !$0.isNewline }))
        } else {
            // Until the reports are written, only a signal can end a command without a message.
            report.isInterrupted = true
        }
        // Only a finished run may replace one of its inputs.
        let destinations = try reports.destinations(environment).filter { destination in
            guard let file = ReportFlags.file(of: destination, environment) else { return true }
            return InputPaths.sources(of: file.path).isEmpty
        }
        try ReportFlags.write(report, to: destinations, environment)
    }
}

extension Exec: ReportingCommand {
    var reportKind: Report.Kind? { .tests }
}

extension Sweep: ReportingCommand {
    var reportKind: Report.Kind? { (try? Environment.ofProcess.value(variant, "variant")) == nil ? .tests : nil }
}

extension Contract: ReportingCommand {
    var reportKind: Report.Kind? { har.isEmpty ? .suite : .har }
}

extension Proxy: ReportingCommand {
    var reportKind: Report.Kind? { .proxy }
}

extension ReportCommand: ReportingCommand {
    var reportKind: Report.Kind? { (try? Environment.ofProcess.isSet(dryRun, "dry-run")) == false ? .tests : nil }
}
