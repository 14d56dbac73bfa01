import CivilTime
import HTTPSyntax
import OpenAPIContract
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The differences between a response and an SDK's value that lose no information.
extension JSON {
    /// Whether this is one of the ways in which languages write "no value".
    var isUnset: Bool {
        switch self {
        case .null: true
        case .bool(let flag): !flag
        case .int, .double, .bigNumber: doubleValue == 0
        // Go's zero time is the start of the year 1, which is still the year 0 west of Greenwich.
        // Foundation reads it in the Julian calendar, two days earlier.
        case .string(let text): text.isEmpty || text.hasPrefix("0001-01-01") || text.hasPrefix("0000-12-")
        case .array(let rows): rows.isEmpty
        case .object where CallStack.isLow: CallStack.extended { self.isUnset }
        case .object(let fields): fields.allSatisfy(\.value.isUnset)
        }
    }

    var isContainer: Bool { arrayValue != nil || objectValue != nil }

    /// The object or list that this string holds as JSON, as a job's data and a task's output do.
    var parsedString: JSON? { stringValue.flatMap { try? JSON.parse($0) }.flatMap { $0.isContainer ? $0 : .none } }

    /// Whether `decoded` has the same meaning as this value of a response.
    func isDecoded(as decoded: JSON) -> Bool {
        switch (self, decoded) {
        case (.string(let sent), .string(let own)):
            if sent.utf8.elementsEqual(own.utf8) || (try? JSON.parse(sent)) == decoded { return true }
            // A model may encode what it has parsed in its own way.
            if let parsed = parsedString { return decoded.parsedString.map { $0 == parsed } ?? false }
            if UUID(uuidString: sent) != nil { return sent.lowercased() == own.lowercased() }
            if let url = Self.normalisedURL(sent) { return url == Self.normalisedURL(own) }
            guard let instant = Instant(text: sent, in: .utc) else { return false }
            return instant == Instant(printed: own)
        // An SDK may parse a string that has a number or a Boolean in it, and may keep a number as a string.
        case (.string(let text), _): return (try? JSON.parse(text))?.isEqual(to: decoded) ?? false
        case (_, .string(let text)): return (try? JSON.parse(text))?.isEqual(to: self) ?? false
        default: return isEqual(to: decoded)
        }
    }

    /// The parts of an HTTP URL as URL types normalise them (RFC 3986, 6.2.3), or nil for any other string.
    private static func normalisedURL(_ text: String) -> [String?]? {
        let url = URLParts(text)
        let scheme = url.scheme?.lowercased() ?? ""
        guard let defaultPort = ["http": ":80", "https": ":443"][scheme], var host = url.hostAndPort?.lowercased(),
            !text.contains(where: \.isWhitespace)
        else { return nil }
        if host.hasSuffix(defaultPort) { host.removeLast(defaultPort.count) }
        return [scheme, url.userInfo, host, url.path.isEmpty ? "/" : url.path, url.query, url.fragment]
    }

    /// `2.0` equals `2`, but an integer that a float has rounded equals nothing.
    private func isEqual(to other: JSON) -> Bool { self == other || intValue != nil && intValue == other.intValue }
}
