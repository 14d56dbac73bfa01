extension StringProtocol {
    /// The number of terminal columns that the text takes.
    package var columns: Int { reduce(0) { $0 + $1.columns } }
}

extension Character {
    /// The main blocks that Unicode's East Asian Width calls wide or full-width. `wcwidth` would need a locale, which a
    /// static executable in a container does not have.
    private static let wide: [ClosedRange<UInt32>] = [
        0x1100...0x115F, 0x2E80...0x303E, 0x3041...0x4DBF, 0x4E00...0xA4CF, 0xA960...0xA97F, 0xAC00...0xD7A3,
        0xF900...0xFAFF, 0xFE10...0xFE19, 0xFE30...0xFE6F, 0xFF01...0xFF60, 0xFFE0...0xFFE6, 0x1F200...0x1F2FF,
        0x20000...0x3FFFD,
    ]

    package var columns: Int {
        guard !isASCII, let first = unicodeScalars.first else { return 1 }
        let isEmoji = first.properties.isEmojiPresentation || unicodeScalars.contains("\u{FE0F}")
        return isEmoji || Self.wide.contains { $0.contains(first.value) } ? 2 : 1
    }
}
