import ContractReport
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Replaces each secret that a user supplied with a stand-in of its own. Asterisks would not do: in a replay the right
/// password must still differ from a wrong one.
struct SecretReplacer {
    private var standIns: [String: String] = [:]
    /// Secrets that are long enough to be replaced inside any text, the longest first.
    private var long: [String] = []
    /// The default credentials, and what the mock has generated.
    private var kept: Set<String> = ["", "api-key", "api-secret", "password", "username"]

    private let names = Names()

    /// The same few names come up in every step.
    private final class Names { var isSecret: [String: Bool] = [:] }

    static func isSecret(_ name: String) -> Bool { SecretMask.shown("value", of: name) != "value" }

    mutating func collect(from json: JSON, isSupplied: Bool) {
        var found: [String] = []
        let walk = Walk(names: names, text: { $0 }) { secret in
            found.append(secret)
            return secret
        }
        _ = walk.rewrite(json)
        for secret in found where standIns[secret] == nil && !kept.contains(secret) {
            guard isSupplied else {
                kept.insert(secret)
                continue
            }
            // The API wants some keys as hexadecimal digits of a certain number.
            let number = String(standIns.count + 1), isHex = secret.count >= 16 && secret.allSatisfy(\.isHexDigit)
            standIns[secret] =
                isHex ? String(repeating: "0", count: secret.count - number.count) + number : "masked-\(number)-***"
            // An ordinary word also occurs where it is no secret.
            if secret.count >= (secret.allSatisfy(\.isLetter) ? 11 : 8) {
                long.insert(secret, at: long.firstIndex { $0.count < secret.count } ?? long.count)
            }
        }
    }

    func replacing(in json: JSON) -> JSON {
        let walk = Walk(
            names: names,
            text: { text in
                long.reduce(text) { text, secret in
                    text.utf8.count < secret.utf8.count ? text : text.replacing(secret, with: standIns[secret] ?? "")
                }
            },
            secret: { standIns[$0] ?? $0 })
        return walk.rewrite(json)
    }

    /// Visits every secret and every other text, also in JSON that is inside a string.
    private struct Walk {
        let names: Names
        let text: (String) -> String
        let secret: (String) -> String

        private func isSecret(_ name: String) -> Bool {
            if let known = names.isSecret[name] { return known }
            let found = SecretReplacer.isSecret(name)
            names.isSecret[name] = found
            return found
        }

        func rewrite(_ json: JSON, name: String = "") -> JSON {
            switch json {
            case .array(let elements): .array(elements.map { rewrite($0, name: name) })
            case .object(let object):
                .object(JSONObject(object.map { (key: $0.key, value: rewrite($0.value, name: $0.key)) }))
            case .string(let value): .string(rewrite(string: value, name: name))
            default: json
            }
        }

        private func rewrite(string value: String, name: String) -> String {
            // Routes and the fields of the format stay, even if a secret happens to be one of their words.
            if ["path", "kind", "at", "wall", "seed", "profile", "variant"].contains(name) { return value }
            if name == "flaskAuth" { return rewrite(login: value[...]) }
            if isSecret(name) {
                if value.hasPrefix("Bearer ") { return "Bearer " + secret(String(value.dropFirst(7))) }
                guard value.lowercased().hasPrefix("basic "),
                    let login = Data(base64Encoded: String(value.dropFirst(6)))
                else { return secret(value) }
                let masked = rewrite(login: String(decoding: login, as: UTF8.self)[...])
                return "\(value.prefix(6))\(Data(masked.utf8).base64EncodedString())"
            }
            if value.hasPrefix("http://") || value.hasPrefix("https://") { return text(rewrite(url: value)) }
            guard let inner = JSON(embeddedIn: value) else {
                return text(name == "body" || name == "latin1" ? rewrite(unparsed: value) : value)
            }
            let rewritten = rewrite(inner)
            return rewritten == inner ? value : rewritten.text
        }

        /// JSON with a syntax error, a form or YAML: the value that follows a secret's name and a colon or equals sign.
        private func rewrite(unparsed body: String) -> String {
            var result = "", rest = body[...]
            while let mark = rest.firstIndex(where: { $0 == ":" || $0 == "=" }) {
                let name = rest[..<mark].suffix(100).split { !$0.isLetter && $0 != "_" && $0 != "-" }.last ?? ""
                var value = rest[mark...].dropFirst().drop { $0 == " " }
                if !isSecret(String(name)) {
                    value = value.prefix(0)
                } else if let quote = value.first, quote == "\"" || quote == "'" {
                    value = value.dropFirst().prefix { $0 != quote }
                } else {
                    value = value.prefix { !$0.isNewline && !"&,{}[".contains($0) }
                }
                result += rest[..<value.startIndex] + (value == "null" ? "null" : secret(String(value)))
                rest = rest[value.endIndex...]
            }
            return result + rest
        }

        /// `user:password`. A user without a password may be a token.
        private func rewrite(login: Substring) -> String {
            guard let colon = login.firstIndex(of: ":") else { return secret(String(login)) }
            return "\(text(String(login[..<colon]))):\(secret(String(login[colon...].dropFirst())))"
        }

        private func rewrite(url: String) -> String {
            let halves = url.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
            var parts = halves[0].split(separator: "/", omittingEmptySubsequences: false)
            if parts.count > 2, let at = parts[2].lastIndex(of: "@") {
                parts[2] = "\(rewrite(login: parts[2][..<at]))\(parts[2][at...])"
            }
            guard halves.count > 1 else { return parts.joined(separator: "/") }
            let query = halves[1].split(separator: "&", omittingEmptySubsequences: false).map { item -> String in
                let pair = item.split(separator: "=", maxSplits: 1).map(String.init)
                return pair.count == 2 && SecretReplacer.isSecret(pair[0])
                    ? "\(pair[0])=\(secret(pair[1]))" : String(item)
            }
            return parts.joined(separator: "/") + "?" + query.joined(separator: "&")
        }
    }
}

extension JSON {
    /// The object or array that a string contains.
    init?(embeddedIn text: String) {
        let json = text.drop { $0.isWhitespace || $0 == "\u{FEFF}" }
        guard json.first == "{" || json.first == "[", let value = try? JSON.parse(String(json), maximumDepth: 64) else {
            return nil
        }
        self = value
    }
}
