package import WireJSON

extension WorldOptions {
    /// The settings as `PUT /__admin/settings` takes them.
    package var recordedSettings: JSON {
        SettingsLayers.resolve([["profile": "default", "forTests": .bool(isForTests)], savedSettings])
    }

    /// - Parameter chosen: The settings that take precedence over the seed's.
    package init(recordedSettings json: JSON, chosen: JSON) throws(ControlError) {
        self = try WorldOptions().changed(by: ControlDocument.builtIn.read(json, as: "Settings"))
        try choose(chosen)
    }
}
