import WireJSON

/// The settings that a world keeps in its store. Their sources are kept too, because the command line of a later start
/// takes precedence over the seed, but not over a change.
struct StoredSettings: Equatable, Sendable {
    /// The settings that override the world's options.
    var applied: JSON = [:]
    /// The settings that the initial seed named.
    var seed: JSON = [:]
    /// The settings that were changed or loaded while the world ran.
    var changes: JSON = [:]

    mutating func change(_ settings: JSON) {
        applied = SettingsLayers.resolve([applied, settings])
        changes = SettingsLayers.resolve([changes, settings])
    }

    /// Works out which of the seed's settings and of the changes apply beside this command line.
    mutating func resolve(commandLine: JSON) {
        applied = SettingsLayers.resolve([SettingsLayers.removing(commandLine, from: seed), changes])
    }
}
