import HTTPSyntax
package import WireJSON

/// Reads a setting from an option, a variable or an ini file, where every value is a string.
package enum SettingText {
    /// Returns a layer of settings. It is not validated yet, so a wrong value gets the same error from every source.
    package static func settings(_ name: String, _ text: String) -> JSON {
        let value: JSON =
            switch name {
            case "executionQuota": Int64(text).map(JSON.int) ?? .string(text)
            case "flaskJobStores", "flaskExecutors": .array(items(text).map(JSON.string))
            case "flaskJobDefaults": object(text)
            default: .string(text)
            }
        return [name: value]
    }

    /// Splits at commas and line breaks, and drops the spaces around each item.
    private static func items(_ text: String) -> [String] {
        text.split { $0 == "," || $0.isNewline }.map(\.trimmed).filter { !$0.isEmpty }
    }

    /// Reads a JSON object, or pairs such as `max_instances=3,coalesce=false`. Python's literals work too, because
    /// pytest turns a TOML table into them.
    private static func object(_ text: String) -> JSON {
        let literals = [("'", "\""), ("True", "true"), ("False", "false"), ("None", "null")]
        let text = literals.reduce(text) { $0.replacing($1.0, with: $1.1) }
        if let json = try? JSON.parse(text), json.objectValue != nil { return json }
        var object = JSONObject()
        for item in items(text) {
            let parts = item.split(separator: "=", maxSplits: 1).map(\.trimmed)
            guard parts.count == 2 else { return .string(text) }
            object[parts[0]] = (try? JSON.parse(parts[1])) ?? .string(parts[1])
        }
        return .object(object)
    }
}
