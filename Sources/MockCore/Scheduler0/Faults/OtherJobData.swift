import CivilTime
import OpenAPIContract
import Scheduler0MockSecrets
import Scheduler0MockUserInput
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Makes the data of another person's job: the same shape and forms, with values that identify someone else.
///
/// Masking cannot recognise a secret that was altered or has lost its name. So the data's secrets are replaced first,
/// and nothing is kept of a generated ID either: it may be known as a secret from elsewhere.
struct OtherJobData {
    /// A token with a digit and this many characters is a generated ID, such as a UUID, a ULID or a hash.
    private static let shortestGeneratedID = 16
    private static let blankUUID = "00000000-0000-4000-8000-000000000000"

    let id: Int64

    func resembling(data: String) -> String {
        let data = Self.withoutSecrets(data)
        return (try? JSON.parse(data)).map { resembling($0).text } ?? resembling(data)
    }

    static func withoutSecrets(_ data: String, context: [String] = []) -> String {
        SecretWalk.replacingSecrets(in: data, context: context, with: placeholder)
    }

    /// Returns a stand-in of the same format, because an application may parse `resetToken` or `auth.expires`.
    private static func placeholder(for secret: Secret) -> String? {
        let text = secret.value
        // A time is left as it is. It keeps its field's name, so masking still recognises it.
        if isTime(text) { return nil }
        if UUID(uuidString: String(text)) != nil { return blankUUID }
        if let scheme = scheme(of: text) { return "\(scheme)://other.invalid/" }
        return secret.isAddress ? "other@example.com" : String(repeating: "1", count: text.utf8.count)
    }

    private func resembling(_ value: JSON) -> JSON {
        if CallStack.isLow { return CallStack.extended { resembling(value) } }
        if let object = value.objectValue {
            return .object(JSONObject(object.members.map { (key: $0.key, value: resembling($0.value)) }))
        }
        if let array = value.arrayValue { return .array(array.map { resembling($0) }) }
        if let text = value.stringValue { return .string(resembling(text)) }
        return value.intValue == nil ? value : .int(id)
    }

    private func resembling(_ text: String) -> String {
        if Self.isTime(text) || Instant(rfc3339: "\(text.prefix(10))T00:00:00Z") != nil { return text }
        if let scheme = Self.scheme(of: text) { return "\(scheme)://other-\(id).invalid/" }
        if let at = text.lastIndex(of: "@"), at != text.startIndex, Self.isMailHost(text[at...].dropFirst()) {
            return "other-\(id)\(text[at...])"
        }
        let tokens = Self.runs(in: text[...]) { $0.isLetter || $0.isNumber || $0 == "-" }
        let changed = tokens.map(resembling(token:)).joined()
        return text.contains(where: \.isNumber) ? changed : "\(changed.isEmpty ? "other" : changed)-\(id)"
    }

    /// `order-17` becomes `other-9000001`.
    private func resembling(token: Substring) -> String {
        if token.count >= Self.shortestGeneratedID, token.contains(where: \.isNumber) {
            return "\(Self.blank(generatedID: token).dropLast(String(id).count))\(id)"
        }
        return Self.runs(in: token) { [$0.isLetter, $0.isNumber] }.map { run in
            if run.allSatisfy(\.isNumber) { return String(id) }
            return run.allSatisfy(\.isLetter) ? "other" : String(run)
        }.joined()
    }

    /// Keeps the length, the hyphens, a UUID's version, and words before a whole ID, as in `order-<UUID>`.
    private static func blank(generatedID token: Substring) -> String {
        let uuid = token.suffix(blankUUID.count)
        let words = token.split(separator: "-", omittingEmptySubsequences: false).prefix {
            $0.allSatisfy(\.isLetter) && !$0.allSatisfy(\.isHexDigit)
        }
        let label = words.map { "\($0)-" }.joined()
        // The leading words are kept only before a long ID, because otherwise they may be most of a passphrase.
        let rest = token.dropFirst(label.count)
        let kept = rest.count >= (rest.contains(where: \.isLetter) ? shortestGeneratedID : 7) ? label : ""
        var blank = Array(kept) + token.dropFirst(kept.count).map { $0 == "-" ? $0 : "0" }
        if UUID(uuidString: String(uuid)) != nil, let version = uuid.dropFirst(14).first, version != "0" {
            let start = blank.count - uuid.count
            (blank[start + 14], blank[start + 19]) = (version, "8")
        }
        return String(blank)
    }

    /// Returns the scheme for a stand-in URL, or nil if the text is not a URL. A long scheme becomes `https` unless it
    /// names a database, because it may be part of a secret that contains `://`.
    private static func scheme(of text: String) -> String? {
        let url = URLParts(text)
        guard let scheme = url.scheme, url.authority != nil else { return nil }
        let parts = scheme.split(separator: "+")
        let namesDatabase = ["postgres", "postgresql", "mysql", "mongodb", "sqlite"].contains(parts.first ?? "")
        return scheme.count < 8 || namesDatabase && parts.count <= 2 ? scheme : "https"
    }

    private static func isMailHost(_ text: Substring) -> Bool {
        guard let dot = text.lastIndex(of: ".") else {
            return (1..<10).contains(text.count) && text.allSatisfy(\.isLowercase)
        }
        return !text[dot...].contains(where: \.isNumber)
    }

    /// Dates, times of day and time zones are kept, because they identify nobody and the application must parse them.
    private static func isTime(_ text: String) -> Bool {
        let time = text.replacingScalars([" ": "T"])
        let instants = [time, "\(time)Z", "\(time)T00:00:00Z", "2026-01-01T\(time)Z", "2026-01-01T\(time):00Z"]
        let isZone = text == "UTC" || text.contains { $0 == "/" } && Zone(identifier: text) != nil
        return isZone || instants.contains { Instant(rfc3339: $0) != nil }
    }

    /// Splits the text wherever the kind of character changes.
    private static func runs(in text: Substring, kind: (Character) -> some Equatable) -> [Substring] {
        var rest = text
        var runs: [Substring] = []
        while let first = rest.first {
            let run = rest.prefix { kind($0) == kind(first) }
            runs.append(run)
            rest = rest[run.endIndex...]
        }
        return runs
    }
}
