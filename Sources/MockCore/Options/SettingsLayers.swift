package import WireJSON

/// The order of precedence of a world's settings. Every layer has the form that `PUT /__admin/settings` takes.
///
/// From weakest to strongest: the defaults, the initial seed, the profile file, command-line options, a test's marker,
/// and changes made while the world runs. See docs/reference/settings.md.
package struct SettingsLayers: Sendable {
    /// The settings from the profile file and the command line. The initial seed cannot change them.
    var commandLine: JSON = [:]
    /// The settings that the world had stored before a state document was loaded into it. This is nil for the
    /// initial seed.
    var inherited: StoredSettings?
    /// The settings that take precedence over those of a state document that is being loaded.
    var overrides: JSON = [:]

    /// Merges layers, weakest first. A layer changes only the settings, and only the quirks, that it names.
    package static func resolve(_ layers: [JSON]) -> JSON {
        if CallStack.isLow { return CallStack.extended { resolve(layers) } }
        var all = JSONObject()
        for layer in layers {
            if layer["apiLevel"]?.stringValue != nil { all["apiLevelIsAssumed"] = .none }
            for (name, value) in layer.objectValue ?? [:] where !value.isNull {
                all[name] = name == "quirks" ? resolve([all[name] ?? [:], value]) : value
            }
        }
        return .object(all)
    }

    /// Returns the settings that a world stores when it loads a seed whose own settings are `seed`.
    ///
    /// - Parameter changed: The changes made at run time, which are kept when the initial seed is loaded again at
    ///   another date.
    func resolve(seed: JSON, changed: JSON) -> StoredSettings {
        guard let inherited else {
            var stored = StoredSettings(seed: seed, changes: changed)
            stored.resolve(commandLine: commandLine)
            return stored
        }
        // A saved state has complete settings, so it inherits none. Quirks that were switched since it was saved are
        // thereby reset. A test's world remains one.
        let isComplete = ["apiLevel", "quirks", "deliveries"].allSatisfy { seed[$0] != nil }
        var stored = isComplete ? StoredSettings() : inherited
        let kept: JSON = ["forTests": inherited.applied["forTests"] ?? .null]
        stored.change(Self.resolve([kept, seed, overrides]))
        return stored
    }

    static func removing(_ stronger: JSON, from layer: JSON) -> JSON {
        if CallStack.isLow { return CallStack.extended { removing(stronger, from: layer) } }
        var rest = layer.objectValue ?? [:]
        for (name, value) in stronger.objectValue ?? [:] {
            guard let own = rest[name] else { continue }
            rest[name] = name == "quirks" ? removing(value, from: own) : JSON?.none
        }
        return .object(rest)
    }
}

extension WorldOptions {
    /// The settings from the profile file and the command line.
    package var chosenSettings: JSON { layers.commandLine }

    /// Validates and applies settings from the profile file or the command line. A later call takes precedence.
    package mutating func choose(_ settings: JSON) throws(ControlError) {
        let values = try ControlDocument.builtIn.read(SettingsUpgrade.ofFile(settings), as: "Settings")
        self = try changed(by: values)
        layers.commandLine = SettingsLayers.resolve([layers.commandLine, values.json])
    }

    /// Records that these settings, already applied, come from the command line.
    package mutating func markAsChosen(_ names: [String]) {
        let chosen = (settingsJSON.objectValue ?? [:]).filter { names.contains($0.key) }
        layers.commandLine = SettingsLayers.resolve([layers.commandLine, .object(JSONObject(chosen))])
    }
}
