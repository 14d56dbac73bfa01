import ArgumentParser
import MockCore
import UserInput
import WireJSON

/// The option that names a profile file.
struct ProfileFileFlags: ParsableArguments {
    @Option(
        name: .customLong("profile-file"),
        help: ArgumentHelp(
            "Read the profile, API level and quirks from a file written by calibrate.", valueName: "file"))
    var path: String?

    func read(_ environment: Environment) throws(CommandFailure) -> ProfileFile? {
        guard let path: String = try environment.value(path, "profile-file") else { return nil }
        return try ProfileFile(path: path)
    }
}

/// A file of settings, in the form that `PUT /__admin/settings` takes.
struct ProfileFile {
    let settings: JSON
    let quirks: [String: Bool]

    var profile: Profile? { settings["profile"]?.stringValue.flatMap(Profile.init(rawValue:)) }
    var apiLevel: APILevel? { settings["apiLevel"]?.stringValue.flatMap(APILevel.init(rawValue:)) }

    init(path: String) throws(CommandFailure) {
        let body: [UInt8]
        do { body = try InputFile(path: path, kind: .profile).json().serialized() } catch {
            throw .cannotStart("--profile-file: \(error)")
        }
        do {
            settings = try ControlDocument.builtIn.read(Call(method: "PUT", path: "/settings", body: body)).body
                .json
        } catch {
            throw .cannotStart("--profile-file: \(path): \(error.error); \(error.hint)")
        }
        var quirks: [String: Bool] = [:]
        for (name, value) in settings["quirks"]?.objectValue ?? [:] {
            guard Quirk(name: name) != nil, let isOn = value.boolValue else {
                throw .cannotStart("--profile-file: \(path): quirks.\(name): expected a known quirk, true or false")
            }
            quirks[name] = isOn
        }
        self.quirks = quirks
    }
}
