import MockCore
import Scheduler0MockSecrets
import WireJSON

/// One place where a replayed body differs from the recorded one.
struct BodyDifference: CustomStringConvertible {
    /// Field names and array indices; they continue into JSON that is inside a string.
    let path: [String]
    let recorded: JSON?
    let replayed: JSON?

    var isAddedField: Bool { recorded == nil && path.last.map { Int($0) == nil } == true }

    var description: String {
        let place = path.isEmpty ? "the body" : path.map { "/\($0)" }.joined()
        return "\(place) is \(Self.formatted(replayed)), but \(Self.formatted(recorded)) was recorded"
    }

    private static func formatted(_ value: JSON?) -> String {
        guard let text = value?.text else { return "nothing" }
        return text.count > 200 ? "\(text.prefix(200))…" : text
    }
}

/// Compares a replayed body with the recorded one.
enum BodyComparison {
    /// These fields are not compared: they hold measured times, or a length that changes when a secret is replaced.
    private static let ignored: Set<String> = ["milliseconds", "durationMs", "finishedAt", "content-length"]

    static func differences(recorded: [UInt8], replayed: [UInt8]) -> [BodyDifference] {
        guard recorded != replayed else { return [] }
        let texts = [recorded, replayed].map { JSON.string(String(decoding: $0, as: UTF8.self)) }
        return differences(texts[0], texts[1])
    }

    static func differences(_ recorded: JSON?, _ replayed: JSON?, at path: [String] = []) -> [BodyDifference] {
        if CallStack.isLow { return CallStack.extended { differences(recorded, replayed, at: path) } }
        guard recorded != replayed else { return [] }
        switch (recorded, replayed) {
        case (.object(let old)?, .object(let new)?):
            return (old.keys + new.keys.filter { old[$0] == nil }).flatMap { key -> [BodyDifference] in
                // A value that the mock derives from a secret changes when the secret is replaced. So does the data of
                // a job from the fault `other-jobs`, which imitates the form of the user's data.
                let isImitation = key == "data" && recorded?.isOtherJob == true
                let isDerived =
                    (isImitation || SecretName.hidesContents(key.utf8)) && old[key]?.kindName == new[key]?.kindName
                return isDerived || ignored.contains(key) ? [] : differences(old[key], new[key], at: path + [key])
            }
        case (.array(let old)?, .array(let new)?):
            return (0..<max(old.count, new.count)).flatMap {
                differences(recorded?[$0], replayed?[$0], at: path + [String($0)])
            }
        case (.string(let old)?, .string(let new)?):
            if let old = JSON(embeddedIn: old), let new = JSON(embeddedIn: new) {
                return differences(old, new, at: path)
            }
            if comparable(old) == comparable(new) { return [] }
        default: break
        }
        return [BodyDifference(path: path, recorded: recorded, replayed: replayed)]
    }

    /// Removes secrets and backup folders, because a message may quote the beginning of a key or of its stand-in.
    private static func comparable(_ text: String) -> String { SecretWalk { _ in "" }.rewrite(withoutFolders(text)) }

    /// A replay keeps its backups in another directory, which messages about them name.
    private static func withoutFolders(_ text: String) -> String {
        guard text.lowercased().contains("backup"), let first = text.firstIndex(of: "/"),
            let last = text.lastIndex(of: "/")
        else { return text }
        return "\(text[..<first])\(text[last...])"
    }
}

extension JSON {
    /// The object or array that a string contains.
    fileprivate init?(embeddedIn text: String) {
        let json = text.drop { $0.isWhitespace || $0 == "\u{FEFF}" }
        guard json.first == "{" || json.first == "[", let value = try? JSON.parse(String(json), maximumDepth: 64) else {
            return nil
        }
        self = value
    }
}
