import OpenAPIContract

/// The name of a world: any that a test can have, 1 to 200 characters, but no `/` and no control characters. URLs have it
/// percent-encoded. (`.` and `..` are none: no path keeps them.)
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

    /// As it stands in a URL.
    init?(segment: Substring) {
        let text = PercentEncoding.decoded(segment)
        // Decoding turns invalid UTF-8 into U+FFFD, which would make different URLs name one world.
        let replaced = text.unicodeScalars.count { $0 == "\u{FFFD}" }
        guard replaced == 0 || replaced == segment.uppercased().ranges(of: "%EF%BF%BD").count else { return nil }
        self.init(text)
    }

    private init(unchecked text: String) { self.text = text }

    /// What stands before `/api/v1` in this world's URLs.
    var basePath: String { self == .default ? "" : "/worlds/\(PercentEncoding.segment(text))" }

    /// The folder of this world's files. A long name is cut, since no file system takes more than 255 bytes.
    var folder: String { basePath.utf8.count <= 200 ? basePath : "\(basePath.prefix(180))-\(number)" }

    /// The same for the same name, in every run; another for every other name. (FNV-1a.)
    var number: UInt64 { text.utf8.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 } }

    var description: String { text }

    static func < (left: WorldName, right: WorldName) -> Bool { left.text < right.text }
}
