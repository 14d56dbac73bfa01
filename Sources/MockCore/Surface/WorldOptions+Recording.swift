package import WireJSON

extension WorldOptions {
    /// The settings as `PUT /__admin/settings` takes them.
    package var recordedSettings: JSON { settingsJSON }

    /// - Parameter chosen: Those of the settings that take precedence over the seed's.
    package init(recordedSettings json: JSON, chosen: JSON) throws(ControlError) {
        self = try WorldOptions().changed(by: ControlDocument.builtIn.read(json, as: "Settings"))
        try choose(chosen)
    }

    /// The options of a world that begins with a saved state, whose settings are final.
    package func resuming(_ state: JSON, name: String) -> WorldOptions {
        var options = self
        options.seed = .document(state, name: name)
        options.layers = SettingsLayers()
        return options
    }
}
