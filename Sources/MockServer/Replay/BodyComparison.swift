import WireJSON

/// Compares a replayed body with the recorded one.
enum BodyComparison {
    /// Measured durations, and a length that changes when a secret is replaced.
    private static let ignored: Set<String> = ["milliseconds", "durationMs", "finishedAt", "content-length"]

    /// The first difference; nil when there is none.
    static func difference(recorded: [UInt8], replayed: [UInt8]) -> String? {
        guard recorded != replayed else { return nil }
        let texts = [recorded, replayed].map { JSON.string(String(decoding: $0, as: UTF8.self)) }
        return difference(texts[0], texts[1], at: "")
    }

    private static func difference(_ recorded: JSON?, _ replayed: JSON?, at place: String) -> String? {
        guard recorded != replayed else { return nil }
        switch (recorded, replayed) {
        case (.object(let old)?, .object(let new)?):
            // What the mock derives from a secret differs for its stand-in.
            for key in old.keys + new.keys.filter({ old[$0] == nil }) where !ignored.contains(key) {
                if SecretReplacer.isSecret(key), old[key]?.kindName == new[key]?.kindName { continue }
                if let found = difference(old[key], new[key], at: "\(place)/\(key)") { return found }
            }
            return nil
        case (.array(let old)?, .array(let new)?):
            for index in 0..<max(old.count, new.count) {
                if let found = difference(recorded?[index], replayed?[index], at: "\(place)/\(index)") { return found }
            }
            return nil
        case (.string(let old)?, .string(let new)?):
            if let old = JSON(embeddedIn: old), let new = JSON(embeddedIn: new) {
                return difference(old, new, at: place)
            }
            if withoutFolders(old) == withoutFolders(new) { return nil }
        default: break
        }
        return "\(place.isEmpty ? "the body" : place) is \(shown(replayed)), but \(shown(recorded)) was recorded"
    }

    /// A replay keeps its backups in another directory, which messages about them name.
    private static func withoutFolders(_ text: String) -> String {
        guard text.lowercased().contains("backup"), let first = text.firstIndex(of: "/"),
            let last = text.lastIndex(of: "/")
        else { return text }
        return "\(text[..<first])\(text[last...])"
    }

    private static func shown(_ value: JSON?) -> String {
        guard let text = value?.text else { return "nothing" }
        return text.count > 200 ? "\(text.prefix(200))…" : text
    }
}
