package import WireJSON

/// Converts the settings that 0.14.0 has stored. There `realistic` stood for both default profiles, and the setting
/// `likeProduction` chose between them.
package enum SettingsUpgrade {
    /// A stored `realistic` goes, so that `--profile` can choose. It becomes `default` if it has to hide the seed's.
    static let ofDatabase = """
        UPDATE world SET value = json_remove(value, '$.profile')
        WHERE name IN ('settings', 'seed_settings', 'changed_settings') AND json_extract(value, '$.profile') = 'realistic'
            AND NOT EXISTS (
                SELECT 1 FROM world WHERE name = 'seed_settings' AND json_extract(value, '$.profile') <> 'realistic');
        UPDATE world SET value =
            replace(replace(value, '"profile":"realistic"', '"profile":"default"'), '"likeProduction":', '"forTests":')
        WHERE name IN ('settings', 'seed_settings', 'changed_settings')
        """

    /// In a seed, a state or a profile file, `realistic` means that profile unless `likeProduction` is off.
    package static func ofFile(_ settings: JSON) -> JSON {
        guard var fields = settings.objectValue, let isOn = fields["likeProduction"]?.boolValue else { return settings }
        fields["likeProduction"] = .none
        fields["forTests"] = .bool(isOn)
        if !isOn, fields["profile"] == "realistic" { fields["profile"] = "lenient" }
        return .object(fields)
    }
}
