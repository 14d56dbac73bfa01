import ArgumentParser
import MockCore
import Scheduler0MockUserInput
import WireJSON

/// The option that names a profile file.
struct ProfileFileFlags: ParsableArguments {
    @Option(
        name: .customLong("profile-file"),
        help: ArgumentHelp(
            "Read the profile, API level and quirks from a file written by calibrate.", valueName: "file"),
        completion: .file())
    var path: String?

    func read(_ environment: Environment) throws(CommandFailure) -> ProfileFile? {
        guard let path: String = try environment.path(path, "profile-file") else { return nil }
        return try ProfileFile(path: path)
    }
}

/// A file of settings, in the form that `PUT /__admin/settings` takes.
struct ProfileFile {
    /// The default options with the file's settings.
    private(set) var options = WorldOptions()

    var settings: JSON { options.chosenSettings }
    var quirks: [String: Bool] { options.quirks }
    var profile: Profile? { settings["profile"]?.stringValue.flatMap(Profile.init(rawValue:)) }
    var apiLevel: APILevel? { settings["apiLevel"]?.stringValue.flatMap(APILevel.init(rawValue:)) }

    /// Only the quirk's own switch says that the server needs no protection. The profile does not.
    var guardsRestartedNode: Bool { quirks[Quirk.runningJobsAreRequeued.name] != false }

    init(path: String) throws(CommandFailure) {
        let json: JSON
        do { json = try InputFile(path: path, kind: .profile).json() } catch {
            throw .cannotStart("--profile-file: \(error)")
        }
        do { try options.choose(json) } catch {
            // The default hint points to the control API, which is of no use for a file.
            let example = #"example: {"profile": "server", "quirks": {"zero-dates": false}}"#
            let hint = error.hint.hasPrefix("GET /__admin") ? example : error.hint
            throw .cannotStart("--profile-file: \(path): \(error.error); \(hint)")
        }
    }
}
