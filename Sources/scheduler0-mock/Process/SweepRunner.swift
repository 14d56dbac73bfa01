import ContractReport
import MockCore
import MockServer
import SweepPlanner
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Runs the command of `sweep`, each time beside a fresh server.
struct SweepRunner {
    struct Run {
        let uses: [WorldUse]
        /// Nil when the time ran out.
        let exitCode: Int32?
        let output: String
        let recordings: RecordingArchive?
        /// These are collected only in a run without a variant.
        var hazards: [Finding] = []
        var unlistedHosts: [UnlistedHost] = []
    }

    let command: [String]
    let flags: WorldFlags
    let options: ServerOptions
    let environment: Environment
    let keepsRecordings: Bool
    /// The API that `--api` has chosen, if it was given.
    var api: APIName?
    /// The file that collects the command's output. If it is nil, the output goes to this program's streams.
    var outputFile: String?
    var limit: Duration?
    /// Where the passing run sent webhooks.
    var hosts: Hosts?

    /// - Parameter replacement: What to run in place of the command.
    func run(
        _ variant: Variant? = nil, in selector: TestSelector? = nil, command replacement: [String]? = nil
    ) throws -> Run {
        let command = replacement ?? command
        let session = SweepSession(variant, in: selector, hosts: hosts)
        var options = options
        options.instruments.sweep = session
        options.instruments.archive = keepsRecordings ? RecordingArchive() : nil
        if variant == nil { options.instruments.report = try LiveReport.emptyReport(of: api ?? .standard) }
        let server = try waitFor { [options] in try await MockServer.startForCommand(options) }
        let exitCode = Result {
            var variables = try ExecEnvironment.variables(server, options, environment)
            variables["SCHEDULER0_EXEC"] = try Exec.pluginInstructions(
                server, flags, options.world, environment, api: api
            ).text
            variables["SCHEDULER0_SWEEP"] = "1"
            return try CommandTrust.with(options, variables) {
                try LimitedProcess.run(command, environment: $0, output: outputFile, limit: limit)
            }
        }
        try waitFor { try await server.stop() }
        let output = outputFile.flatMap { try? Data(contentsOf: URL(fileURLWithPath: $0), options: .mappedIfSafe) }
        let found = server.statistics.liveReport.report
        return Run(
            uses: session.uses, exitCode: try exitCode.get(),
            output: String(decoding: output?.suffix(1 << 20) ?? Data(), as: UTF8.self),
            recordings: options.instruments.archive,
            hazards: found?.findings.filter { $0.kind == .hazard } ?? [], unlistedHosts: found?.unlistedHosts.all ?? [])
    }
}
