/// Makes prompts comparable: compatibility forms, quotes, dashes, spaces, accents and emoji become plain ASCII.
///
/// Documented: schedule-language 5, point 1. Works scalar by scalar in one pass; combining marks are dropped.
enum Normaliser {
    /// Text beyond this length is cut off. No rule needs more, and the cost of every later step grows with the length.
    static let maximumBytes = 4096

    static func letters(of text: String) -> [Letter] {
        var letters: [Letter] = []
        letters.reserveCapacity(min(text.utf8.count, maximumBytes))
        var offset = 0
        for scalar in text.unicodeScalars {
            let source = offset..<offset + scalar.utf8.count
            guard source.upperBound <= maximumBytes else { break }
            for byte in plain(scalar).utf8 {
                let isUpper = (0x41...0x5A).contains(byte)
                letters.append(
                    Letter(byte: isUpper ? byte + 0x20 : byte, source: source, isUpper: isUpper, scalar: scalar))
            }
            offset = source.upperBound
        }
        return letters
    }

    /// Returns the ASCII equivalent of a scalar. Without one, a letter becomes `Letter.foreign` and anything else a
    /// space.
    private static func plain(_ scalar: Unicode.Scalar) -> String {
        let value = scalar.value
        let known: String? =
            switch value {
            case 0x0A, 0x0D: ";"
            case ..<0x20, 0x7F: " "
            case 0x60: "'"
            case ..<0x80: String(scalar)
            case 0xFF01...0xFF5E: character(value - 0xFEE0)
            // The mathematical alphabets repeat A to Z, a to z.
            case 0x1D400...0x1D6A3: character(((value - 0x1D400) % 52 < 26 ? 0x41 : 0x61) + (value - 0x1D400) % 26)
            case 0x1D7CE...0x1D7FF: character(0x30 + (value - 0x1D7CE) % 10)
            case 0x2080...0x2089: character(0x30 + value - 0x2080)
            case 0x00C0...0x017F where latinBases[Int(value - 0x00C0)] != UInt8(ascii: "."):
                character(UInt32(latinBases[Int(value - 0x00C0)]))
            case 0x2010...0x2015, 0x2212, 0xFE58, 0xFE63: "-"
            case 0x2018...0x201B, 0x2032, 0x02BC, 0x00B4: "'"
            case 0x201C...0x201F, 0x2033, 0x00AB, 0x00BB: "\""
            // Joiners, combining marks and variation selectors change only how a character looks, so they are dropped.
            case 0x0300...0x036F, 0x200B...0x200F, 0x2060...0x2064, 0xFEFF, 0x00AD, 0xFE00...0xFE0F, 0x20E3: ""
            default: single[value]
            }
        return known ?? (scalar.properties.isAlphabetic ? String(Unicode.Scalar(Letter.foreign)) : " ")
    }

    private static func character(_ value: UInt32) -> String? { Unicode.Scalar(value).map { String($0) } }

    private static let single: [UInt32: String] = [
        0x00B9: "1", 0x00B2: "2", 0x00B3: "3", 0x2070: "0", 0x2074: "4", 0x2075: "5", 0x2076: "6", 0x2077: "7",
        0x2078: "8", 0x2079: "9", 0x00BD: ".5", 0x00BC: ".25", 0x00BE: ".75", 0x2026: "...", 0x2024: ".",
        0x00B7: " ", 0x2022: " ", 0x00BA: "o", 0x00AA: "a", 0xFB00: "ff", 0xFB01: "fi", 0xFB02: "fl", 0xFB03: "ffi",
        0xFB04: "ffl", 0x02E2: "s", 0x1D57: "t", 0x02B0: "h", 0x1D48: "d", 0x207F: "n", 0x02B3: "r", 0x2236: ":",
        0x2044: "/", 0x2215: "/", 0x3002: ".", 0x3001: ",", 0x203C: "!", 0x2049: "!?", 0x33C2: "am", 0x33D8: "pm",
        0x00C6: "AE", 0x00E6: "ae", 0x00DF: "ss", 0x0152: "OE", 0x0153: "oe",
    ]

    /// Base letters of U+00C0 to U+017F; `.` where there is no single one.
    private static let latinBases = Array(
        ("AAAAAA.CEEEEIIII" + "DNOOOOO.OUUUUYT." + "aaaaaa.ceeeeiiii" + "dnooooo.ouuuuyty"
            + "AaAaAaCcCcCcCcDd" + "DdEeEeEeEeEeGgGg" + "GgGgHhHhIiIiIiIi" + "IiIiJjKkkLlLlLlL"
            + "lLlNnNnNnnNnOoOo" + "Oo..RrRrRrSsSsSs" + "SsTtTtTtUuUuUuUu" + "UuUuWwYyYZzZzZzs").utf8)
}
