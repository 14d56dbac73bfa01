import ContractReport
import WireJSON

/// Writes values for findings.
enum ValueText {
    /// The value as the API writes it, without Swift's type names. Its secrets are masked before it is shortened.
    static func of(_ value: Any) -> String { of(value, named: "") }

    static func of(_ value: Any, named name: String) -> String {
        shortened(SecretMask.masked(text(value, isNested: false), of: name))
    }

    /// The value as releases up to 0.4.0 wrote it. Their baselines identify a cause by this text.
    static func former(_ value: Any) -> String {
        let mirror = Mirror(reflecting: value)
        guard mirror.displayStyle == .optional else { return shortened("\(value)") }
        return mirror.children.first.map { shortened("\($0.value)") } ?? "none"
    }

    private static func text(_ value: Any, isNested: Bool) -> String {
        let mirror = Mirror(reflecting: value)
        var items: [String] { mirror.children.map { text($0.value, isNested: true) } }
        switch mirror.displayStyle {
        case .optional: return mirror.children.first.map { text($0.value, isNested: isNested) } ?? "none"
        case .collection: return "[\(items.joined(separator: ", "))]"
        case .set: return "[\(items.sorted().joined(separator: ", "))]"
        default: break
        }
        switch value {
        case let string as String: return isNested ? JSON.string(string).text : string
        case let json as JSON: return json.text
        case let constant as any RawRepresentable: return text(constant.rawValue, isNested: isNested)
        case is any CustomStringConvertible: return "\(value)"
        default: return items.isEmpty ? "\(value)" : "(\(items.joined(separator: ", ")))"
        }
    }

    private static func shortened(_ text: String) -> String { text.count > 300 ? "\(text.prefix(300))…" : text }
}
