import MockCore
import WireJSON

/// Converts the settings in a recording from before revision 18. There `realistic` stood for both defaults, and the
/// setting `likeProduction` chose between them.
enum OlderProfiles {
    /// - Parameter steps: The file's steps, in which a test package has switched `likeProduction` on.
    static func upgrade(start: JSON, steps: JSON) -> JSON {
        guard var fields = converting(start, with: asDefault).objectValue else { return start }
        // A profile has since gained one quirk or the other, which the recorded world did not have.
        let text = start.text + steps.text
        let isOfTest = text.contains("likeProduction")
        let isOfServer = text.contains(/profile\\?": ?\\?"server|real-server/)
        if isOfTest != isOfServer {
            let gained: Quirk = isOfTest ? .outcomesHaveNoIdentity : .newJobsAreUnlisted
            let without: JSON = ["quirks": .object([gained.name: false])]
            fields["settings"] = SettingsLayers.resolve([without, fields["settings"] ?? [:]])
        }
        return .object(fields)
    }

    static func upgrade(_ step: Recording.Step) -> Recording.Step {
        guard case .request(.control, var request) = step.action, ["/settings", "/state"].contains(request.path) else {
            return step
        }
        func converted(_ bytes: [UInt8], with change: (JSONObject) -> JSONObject) -> [UInt8] {
            guard let json = try? JSON.parse(bytes) else { return bytes }
            return converting(json, isSettings: request.path == "/settings", with: change).serialized()
        }
        var step = step
        if let body = step.response?.body { step.response?.body = converted(body, with: withoutDefault) }
        request.body = converted(request.body, with: asDefault)
        request.query = request.query.map { name, value in
            guard name == "settings", let settings = (try? JSON.parse(value))?.objectValue else { return (name, value) }
            return (name, JSON.object(asDefault(settings)).text)
        }
        step.action = .request(.control, request)
        return step
    }

    /// Changes the settings of a start or a state, including those of its seed and its snapshots.
    private static func converting(
        _ json: JSON, isSettings: Bool = false, with change: (JSONObject) -> JSONObject
    ) -> JSON {
        if CallStack.isLow { return CallStack.extended { converting(json, isSettings: isSettings, with: change) } }
        if let rows = json.arrayValue { return .array(rows.map { converting($0, with: change) }) }
        guard var fields = json.objectValue else { return json }
        if isSettings { return .object(change(fields)) }
        for name in ["settings", "chosenSettings", "seed", "checkpoint", "snapshots", "world", "state"] {
            guard let value = fields[name] else { continue }
            fields[name] = converting(value, isSettings: name.hasSuffix("ettings"), with: change)
        }
        return .object(fields)
    }

    private static func asDefault(_ settings: JSONObject) -> JSONObject {
        var settings = settings
        if settings["profile"] == "realistic" { settings["profile"] = "default" }
        return SettingsUpgrade.ofFile(.object(settings)).objectValue ?? settings
    }

    /// A response now names either default. The replay only notes a field that the recording lacks.
    private static func withoutDefault(_ settings: JSONObject) -> JSONObject {
        JSONObject(settings.filter { $0.key != "likeProduction" && ($0.key != "profile" || $0.value != "realistic") })
    }
}
