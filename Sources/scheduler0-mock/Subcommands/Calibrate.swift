import ArgumentParser
import ContractSuite
import MockCore
import MockServer
import WireJSON

/// `calibrate`: finds out which quirks a server has, and writes or checks a profile file.
struct Calibrate: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "calibrate",
        abstract: "Detect which quirks your server has, so that the mock can match it.",
        discussion: """
            A quirk is a known difference between the real server and its documentation. Each one is probed through \
            the public API and printed as present, absent or undecided, with the reason. Pass the file of --output to \
            serve, exec, contract or proxy as --profile-file.
            Credentials are read as for `contract`. By default the probes stay in the given account, change only rows \
            they create, run no jobs, spend no AI credits and create no job on a single node.
            Exit codes: 0 done, 1 --check found a change, 2 the server or its jobs could not be probed, 130 interrupted.
            """)

    @OptionGroup(title: "Server")
    var server: ContractTargetFlags

    @Option(
        help: ArgumentHelp("Write the decided quirks to this profile file; - is standard output.", valueName: "file"),
        completion: .file())
    var output: String?

    @Option(
        help: ArgumentHelp("Exit 1 if the server no longer matches this profile file.", valueName: "file"),
        completion: .file())
    var check: String?

    @Flag(
        help: """
            The cluster is for testing, and nobody needs it meanwhile: also create jobs and, as the \
            operator without --account-id, work in an account of the suite's own, which cannot be deleted.
            """)
    var testCluster = false

    @Flag(help: "Also run the probes that spend executions of your own account.")
    var runJobs = false

    @Flag(
        help: """
            Only for a cluster that can be thrown away: also run probes that spend AI credits, crash a request handler \
            or, without --account-id, request changes of cluster membership. Implies --test-cluster.
            """)
    var mayHarm = false

    @OptionGroup var pace: PaceFlags

    func run() throws {
        let environment = Environment.ofProcess
        let expected = try environment.path(check, "check").map(Self.profile)
        let path = try environment.path(output, "output")
        let profiles: Set = ["--check", "--profile-file"]
        let file = path.flatMap { $0 == "-" ? nil : OutputFile(path: $0, option: "--output", updates: profiles) }
        try file?.prepare()
        let messages: Standard = path == "-" ? .error : .output
        let calibration = try calibration(environment, expected)
        messages.write(Self.table(calibration))
        for note in calibration.notes { Standard.error.write("scheduler0-mock: calibrate: \(note)\n") }
        guard !Self.decided(calibration).isEmpty else {
            throw CommandFailure.cannotStart("calibrate: no quirk could be decided")
        }
        if let gap = calibration.incompleteness {
            if let expected { _ = try Self.requireNoChange(calibration, since: expected, messages) }
            throw CommandFailure.cannotStart("calibrate: \(gap)\(path == nil ? "" : "; no profile was written")")
        }
        let isPartial = expected?.quirks.keys.contains { calibration.result(for: $0).outcome == .notProbed } == true
        if let file, isPartial, InputPaths.sources(of: file.path).contains("--check") {
            messages.write("kept \(file.path), because it has quirks that this run could not probe\n")
        } else if let file {
            try file.write(Self.profileText(calibration, expected))
            messages.write("wrote \(file.path); undecided quirks are left out and follow --profile server\n")
        } else if path == "-", !Standard.output.write(Self.profileText(calibration, expected)) {
            throw CommandFailure.cannotStart("--output: the profile could not be written to standard output")
        }
        // The first calibration of a cured node reads nothing but that switch from `--check`.
        guard let expected, path == nil || expected.guardsRestartedNode || expected.quirks.count > 1 else { return }
        try Self.compare(calibration, with: expected, messages)
    }

    private func calibration(_ environment: Environment, _ expected: ProfileFile?) throws -> Calibration {
        var options = try pace.options(environment)
        options.isTestCluster = try environment.isSet(testCluster, "test-cluster")
        options.mayHarm = try environment.isSet(mayHarm, "may-harm")
        options.runsJobs = try environment.isSet(runJobs, "run-jobs")
        options.guardsRestartedNode = expected?.guardsRestartedNode ?? true
        options.inform = { ProgressLine.print("calibrate: \($0)") }
        let suite = Suite(
            target: try server.target(environment), options: options,
            document: try APIDocument.forCommand().contract, wall: { WallClock().now })
        return try Interruptible.run { progress in
            do throws(CouldNotRun) {
                return try await suite.calibrate(progress: progress)
            } catch {
                throw CommandFailure.cannotStart("calibrate: \(error)")
            }
        }.report
    }

    private static let needsPrompt = "needs a successful prompt, with --may-harm on a cluster that can be thrown away"

    private static func decided(_ calibration: Calibration) -> [(name: String, isPresent: Bool)] {
        Quirk.allCases.map(\.name).sorted().compactMap { name in
            calibration.result(for: name).outcome.isPresent.map { (name, $0) }
        }
    }

    private static func word(_ isPresent: Bool?) -> String {
        isPresent.map { $0 ? "present" : "absent" } ?? "undecided"
    }

    private static func table(_ calibration: Calibration) -> String {
        let names = Quirk.allCases.map(\.name)
        let width = names.map(\.count).max() ?? 0
        func cell(_ text: String, _ width: Int) -> String {
            text + String(repeating: " ", count: width + 2 - text.count)
        }
        var (lines, counts): ([String], [String]) = ([], [])
        for state in [true, false, nil] as [Bool?] {
            let group = names.filter { calibration.result(for: $0).outcome.isPresent == state }
            lines += group.map { "\(cell($0, width))\(cell(word(state), 9))\(calibration.result(for: $0).reason)" }
            counts.append("\(group.count) \(word(state))")
        }
        let level = calibration.apiLevel ?? "undecided (\(needsPrompt))"
        return "\(lines.joined(separator: "\n"))\n\n\(counts.joined(separator: ", ")); API level \(level)\n"
    }

    // MARK: - Profile files

    private static func profile(_ path: String) throws -> ProfileFile {
        let file: ProfileFile
        do { file = try ProfileFile(path: path) } catch {
            throw CommandFailure.cannotStart((error.message ?? path).replacing("--profile-file", with: "--check"))
        }
        guard !file.quirks.isEmpty else {
            throw CommandFailure.cannotStart("--check: \(path) lists no quirks; write it with calibrate --output")
        }
        return file
    }

    private static func profileText(_ calibration: Calibration, _ expected: ProfileFile?) -> String {
        var settings: JSONObject = ["profile": "server"]
        if let level = calibration.apiLevel { settings.append("apiLevel", .string(level)) }
        var quirks = decided(calibration).map { (key: $0.name, value: JSON.bool($0.isPresent)) }
        // No probe decides this switch, so the user's choice stays.
        if expected?.guardsRestartedNode == false { quirks.append((Quirk.runningJobsAreRequeued.name, false)) }
        settings.append("quirks", .object(JSONObject(quirks)))
        let text = JSON.object(settings).prettyPrinted()
        return text.hasSuffix("\n") ? text : text + "\n"
    }

    /// Prints what differs from the file, and throws if the server has changed.
    private static func requireNoChange(_ calibration: Calibration, since file: ProfileFile, _ messages: Standard)
        throws -> (unverified: [String], confirmed: Int)
    {
        var (changed, unverified, confirmed): ([String], [String], Int) = ([], [], 0)
        if let was = file.apiLevel?.rawValue, let now = calibration.apiLevel, was != now {
            changed.append("apiLevel")
            messages.write("changed: apiLevel was \(was), is now \(now)\n")
        } else if file.apiLevel != nil, calibration.apiLevel == nil {
            messages.write("not verified: apiLevel: \(needsPrompt)\n")
        }
        for (name, was) in file.quirks.sorted(by: { $0.key < $1.key }) {
            let result = calibration.result(for: name)
            switch (result.outcome, was) {
            case (.present, true), (.presentOrNewerAPI, true), (.absent, false): confirmed += 1
            case (.present, false), (.presentOrNewerAPI, false), (.absent, true), (.unrecognized, _):
                changed.append(name)
                messages.write("changed: \(name) was \(word(was)); now \(result.reason)\n")
            case (.notProbed, _), (.inconclusive, _):
                if result.outcome == .notProbed { unverified.append(name) }
                messages.write("not verified: \(name): \(result.reason)\n")
            }
        }
        for (name, isPresent) in decided(calibration) where file.quirks[name] == nil {
            messages.write("not in the file: \(name) is \(word(isPresent))\n")
        }
        guard changed.isEmpty else {
            throw CommandFailure.checkFailed("calibrate: the server has changed: \(changed.joined(separator: ", "))")
        }
        return (unverified, confirmed)
    }

    private static func compare(_ calibration: Calibration, with file: ProfileFile, _ messages: Standard) throws {
        let (unverified, confirmed) = try requireNoChange(calibration, since: file, messages)
        guard unverified.isEmpty, confirmed > 0 else {
            throw CommandFailure.cannotStart(
                "calibrate: only \(confirmed) of \(file.quirks.count) quirks could be verified; "
                    + "use the credentials and options that wrote the file")
        }
        messages.write("no change: \(confirmed) of \(file.quirks.count) quirks verified\n")
    }
}
