import CivilTime
import WireJSON

/// Finds the options that have no effect on a world that has just opened, because its seed or its database wins.
struct IgnoredOptions {
    let world: World
    let isResumed: Bool
    /// The database began with these, so they have had their effect.
    let unchanged: [FirstOption]

    private var given: WorldOptions { world.options }
    private var inEffect: WorldOptions { world.scheduler0.options }
    private var source: String { isResumed ? "the database" : "the seed" }

    var warnings: [String] { [seed, faults, clock, lease].compactMap(\.self) + (isResumed ? settings + quirks : []) }

    private var seed: String? {
        guard isResumed, !unchanged.contains(.seed) else { return nil }
        let reason = "has no effect: the database already has data; \(world.suggested("reset")) discards that data"
        switch given.seed {
        case .quickstart: return nil
        case .empty: return "--empty \(reason)"
        case .document(_, let name): return "the seed \(name) \(reason) and loads the seed"
        }
    }

    private var faults: String? {
        let missing = given.faults.filter { name in !world.engine.faults.active.contains { $0.name == name } }
        guard isResumed, let name = missing.first else { return nil }
        return "--faults has no effect: the database has its own; \(world.suggested("faults on \(name)")) adds one"
    }

    private var clock: String? {
        guard let option = given.clockOption else { return nil }
        switch (given.clock, world.engine.clock.mode) {
        case (.real, .real): return nil
        case (.frozen, .frozen) where unchanged.contains(.now): return nil
        case (.frozen(let wanted), .frozen(let actual)) where option == .clock || wanted == actual: return nil
        default: return "--\(option) has no effect: \(source) has its own clock; \(world.suggested("clock")) changes it"
        }
    }

    private var lease: String? {
        guard given.isLeaseTTLChosen, let setting = inEffect.leaseTTLSetting, setting != given.leaseTTL else {
            return nil
        }
        let owner = setting == given.leaseTTLSetting ? "the profile file" : source
        return "--lease-ttl has no effect: \(owner) has the setting leaseTtl"
    }

    private var settings: [String] {
        let names = (given.chosenSettings.objectValue ?? [:]).keys.filter { $0 != "quirks" }
        return names.filter { given.settingsJSON[$0] != inEffect.settingsJSON[$0] }.map { name in
            let option = name.map { $0.isUppercase ? "-\($0.lowercased())" : "\($0)" }.joined()
            return overridden(option, setting: name)
        }
    }

    private var quirks: [String] {
        let switches = given.chosenSettings["quirks"]?.objectValue ?? [:]
        return switches.filter { inEffect.quirks[$0.key] != $0.value.boolValue }.map { name, value in
            overridden(value == true ? "quirk \(name)" : "no-quirk \(name)", setting: "quirks.\(name)")
        }
    }

    /// The warning has no values, because one of them may be a password.
    private func overridden(_ option: String, setting: String) -> String {
        "the setting \(setting) from --profile-file or --\(option) has no effect: the database has another value, "
            + "which was set while the server ran or by a seed before version 0.5.0; PUT /__admin/settings changes it"
    }
}

/// An option that only a new world obeys. The raw value is the name under which a stored world remembers it.
enum FirstOption: String, CaseIterable {
    case seed = "first_seed"
    case now = "first_now"
}

extension World {
    func keepOptions(_ db: Database) throws {
        guard !engine.store.isInMemory || stored != nil else { return }
        for option in FirstOption.allCases { try engine.keep(option.rawValue, text(of: option), db) }
    }

    func unchangedOptions(_ db: Database) throws -> [FirstOption] {
        try FirstOption.allCases.filter { try engine.value($0.rawValue, db) == text(of: $0) }
    }

    private func text(of option: FirstOption) throws -> String {
        switch (option, options.clock) {
        case (.seed, _): "fnv1a:\(try seedDocument().serialized().stableHash)"
        case (.now, .frozen(let instant)): instant.rfc3339()
        case (.now, .real): "real"
        }
    }

    /// Quotes a command for the log. It names this world, so that a pasted command changes no other.
    func suggested(_ command: String) -> String {
        "'scheduler0-mock \(command)\(baseURL == WorldOptions.usualBaseURL ? "" : " --url \(baseURL)")'"
    }
}
