import ArgumentParser
import CivilTime
import MockCore
import MockServer
import Scheduler0MockUserInput

/// The options that configure a world; `serve` and `exec` share them.
struct WorldFlags: ParsableArguments {
    @Option(help: ArgumentHelp("Load new worlds from this JSON or YAML seed.", valueName: "file"), completion: .file())
    var seedFile: String?

    @Flag(help: "Create empty worlds: account 1 and the operator login only.")
    var empty = false

    @Option(
        help: ArgumentHelp(
            "Switch these faults on in every world, whatever its seed, such as precise-dates,new-field.",
            valueName: "list"))
    var faults: [String] = []

    @Option(help: "The API version for endpoints that differ between 1.0 and 1.2. (default: the installed SDK's)")
    var apiLevel: APILevel?

    @Option(
        help:
            "Which quirks of the real server to reproduce. (default: lenient under serve and at API level 1.0, or else realistic)"
    )
    var profile: Profile?

    @OptionGroup var profileFile: ProfileFileFlags

    @Option(
        help: ArgumentHelp(
            "Reproduce one deviation of the real server. Repeatable. See: scheduler0-mock differences.",
            valueName: "name"))
    var quirk: [String] = []

    @Option(
        help: ArgumentHelp("Turn one deviation off, even with --profile server. Repeatable.", valueName: "name"))
    var noQuirk: [String] = []

    @Option(help: "Run with the wall clock (real), or stop the clock until it is advanced (frozen). (default: real)")
    var clock: ClockMode?

    @Option(help: ArgumentHelp("Freeze the clock at this date (UTC unless it has an offset).", valueName: "date"))
    var now: Moment?

    @Option(help: "Call webhooks (live), or count each as successful without sending it (simulated). (default: live)")
    var deliveries: WorldOptions.Deliveries?

    @Option(
        help: ArgumentHelp(
            "The runs that each account has a month, or unlimited. At 0 its jobs stop. (default: 1000)",
            valueName: "runs"))
    var executionQuota: QuotaArgument?

    @Option(
        help: ArgumentHelp(
            "How long a webhook's receiver may take; none lets you pause it in a debugger. (default: 30s)",
            valueName: "duration|none"))
    var webhookTimeout: TimeoutArgument?

    @Option(help: "The operator's user name. (default: username)")
    var username: String?

    @Option(help: "The operator's password. (default: password)")
    var password: String?

    @Option(
        help: ArgumentHelp("The directory for backups. (default: backups)", valueName: "path"), completion: .directory)
    var backupDir: String?

    @Option(
        help: ArgumentHelp("Seed for generated API keys, secrets and request IDs. (default: 0)", valueName: "number"))
    var randomSeed: UInt64?

    @Option(
        name: .customLong("lease-ttl"),
        help: ArgumentHelp(
            "How long a local executor counts as alive after it pulls its jobs. (default: 5m)", valueName: "duration"))
    var leaseTTL: Period?

    @Option(
        help: ArgumentHelp("Maximum number of events in one clock advance. (default: 10000000)", valueName: "count")
    )
    var maxEvents: Count?

    @Flag(help: "Return 500 instead of a response that violates the OpenAPI document.")
    var strictContract = false

    @OptionGroup var flask: FlaskFlags

    /// The options for the core, from the flags, the environment and the defaults.
    func options(_ environment: Environment) throws(CommandFailure) -> WorldOptions {
        var options = try profileFile.read(environment)?.options ?? WorldOptions()
        try chooseSeed(&options, environment)
        let faultList = try environment.list(faults, "faults").joined(separator: ",")
        do { options.faults = try FaultEntry.names(in: faultList) } catch {
            let source = faults.isEmpty ? Environment.variable(for: "faults") : "--faults"
            throw .cannotStart("\(source): \(error.error); \(error.hint)")
        }
        options.clock = try clockSetting(environment)
        if try environment.value(clock, "clock") != nil { options.clockOption = .clock }
        if try environment.value(now, "now") != nil { options.clockOption = .now }
        try chooseSettings(&options, environment)
        if let value = try environment.value(username, "username") { options.operatorUsername = value }
        if let value = try environment.value(password, "password") { options.operatorPassword = value }
        if let value = try environment.path(backupDir, "backup-dir") { options.backupDirectory = value }
        if let value = try environment.value(randomSeed, "random-seed") { options.randomSeed = value }
        if let value = try environment.value(leaseTTL, "lease-ttl") {
            options.leaseTTL = value.span
            options.isLeaseTTLChosen = true
        }
        if let value = try environment.value(maxEvents, "max-events") { options.maxEvents = value.number }
        options.strictContract = try environment.isSet(strictContract, "strict-contract")
        try flask.apply(to: &options, environment)
        return options
    }

    /// Options take precedence over the profile file, and both over the seed.
    private func chooseSettings(_ options: inout WorldOptions, _ environment: Environment) throws(CommandFailure) {
        if let value = try environment.value(apiLevel, "api-level") {
            options.apiLevel = value
            options.markAsChosen(["apiLevel"])
        }
        if let value = try environment.value(profile, "profile") {
            options.profile = value
            options.markAsChosen(["profile"])
        }
        if let value = try environment.value(deliveries, "deliveries") {
            options.deliveries = value
            options.markAsChosen(["deliveries"])
        }
        if let value = try environment.value(executionQuota, "execution-quota") {
            options.executionQuota = value.quota
            options.markAsChosen(["executionQuota"])
        }
        if let value = try environment.value(webhookTimeout, "webhook-timeout") {
            options.webhookTimeout = value.timeout
            options.markAsChosen(["webhookTimeout"])
        }
        options.quirks.merge(try quirks(environment)) { $1 }
        if !options.quirks.isEmpty { options.markAsChosen(["quirks"]) }
    }

    /// In the environment the names are separated by commas.
    private func quirks(_ environment: Environment) throws(CommandFailure) -> [String: Bool] {
        var switches: [String: Bool] = [:]
        for (flag, given, isOn) in [("quirk", quirk, true), ("no-quirk", noQuirk, false)] {
            for name in try environment.list(given, flag) {
                guard Quirk(name: name) != nil else {
                    let guess = Spelling.nearest(to: name, among: Quirk.allCases.map(\.name)).map {
                        "did you mean \($0)? "
                    }
                    throw .cannotStart(
                        "--\(flag): unknown quirk \(name); \(guess ?? "")scheduler0-mock differences lists them")
                }
                switches[name] = isOn
            }
        }
        return switches
    }

    /// A flag overrides the environment even if the two give different settings that exclude each other.
    private func chooseSeed(_ options: inout WorldOptions, _ environment: Environment) throws(CommandFailure) {
        if let seedFile {
            if empty { throw .cannotStart("--seed-file and --empty cannot be combined") }
            return try options.readSeed(at: environment.expandingHome(seedFile))
        }
        if empty {
            options.seed = .empty
            return
        }
        let file: String? = try environment.path(nil, "seed-file")
        let isEmpty = try environment.isSet(false, "empty")
        switch (file, isEmpty) {
        case (_?, true):
            throw .cannotStart(
                "SCHEDULER0_MOCK_SEED_FILE and SCHEDULER0_MOCK_EMPTY cannot be combined")
        case (let file?, false): try options.readSeed(at: file)
        case (nil, true): options.seed = .empty
        case (nil, false): options.seed = .quickstart
        }
    }

    private func clockSetting(_ environment: Environment) throws(CommandFailure) -> WorldOptions.ClockSetting {
        let now = try environment.value(now, "now")
        switch (try environment.value(clock, "clock"), now) {
        case (.frozen?, let now): return .frozen(now?.instant ?? WallClock().now)
        case (nil, let now?): return .frozen(now.instant)
        case (nil, nil), (.real?, nil): return .real
        case (.real?, _?): throw .cannotStart("--now needs a frozen clock: use --clock frozen")
        }
    }
}

extension WorldOptions {
    fileprivate mutating func readSeed(at path: String) throws(CommandFailure) {
        do {
            seed = try SeedFile(path: path).read { Standard.error.write("scheduler0-mock: warning: \($0)\n") }
        } catch {
            throw .cannotStart("the seed file \(error)")
        }
        seedPath = path
    }
}
