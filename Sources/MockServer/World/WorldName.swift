import MockCore
import OpenAPIContract

/// The name of a world. So that test names fit, it may be any 1 to 200 characters except `/` and control characters,
/// and URLs percent-encode it. `.` and `..` are invalid, because cleaning a path removes them.
///
/// `/worlds/default/…` and `/…` are the same world.
struct WorldName: Hashable, Sendable, Comparable, CustomStringConvertible {
    let text: String

    static let `default` = WorldName(unchecked: "default")
    static let rule =
        "a world's name has 1 to 200 characters, percent-encoded in URLs, none of them / or a control character"

    init?(_ text: some StringProtocol) {
        guard (1...200).contains(text.count), text != ".", text != "..",
            text.unicodeScalars.allSatisfy({ $0 != "/" && $0.properties.generalCategory != .control })
        else { return nil }
        self.text = String(text)
    }

    /// Reads a name from a percent-encoded path segment.
    init?(segment: Substring) {
        let text = PercentEncoding.decoded(segment)
        // Decoding turns invalid UTF-8 into U+FFFD, which would make different URLs name one world.
        let replaced = text.unicodeScalars.count { $0 == "\u{FFFD}" }
        guard replaced == 0 || replaced == segment.uppercased().ranges(of: "%EF%BF%BD").count else { return nil }
        self.init(text)
    }

    private init(unchecked text: String) { self.text = text }

    /// The prefix before `/api/v1` in this world's URLs.
    var basePath: String { self == .default ? "" : "/worlds/\(PercentEncoding.segment(text))" }

    /// Whether it is a temporary world of the contract suite.
    var isOfContractSuite: Bool { text.hasPrefix("contract-suite-") }

    /// The folder of this world's files. A long name is cut, since no file system takes more than 255 bytes.
    var folder: String { basePath.utf8.count <= 200 ? basePath : "\(basePath.prefix(180))-\(number)" }

    var number: UInt64 { text.utf8.stableHash }

    var description: String { text }

    static func < (left: WorldName, right: WorldName) -> Bool { left.text < right.text }
}
