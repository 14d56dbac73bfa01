/// The text of a UUID: hexadecimal digits of either case, in groups of 8, 4, 4, 4 and 12.
package enum UUIDText {
    package static func matches(_ bytes: some Collection<UInt8>) -> Bool {
        guard bytes.count == 36 else { return false }
        return zip(0..., bytes).allSatisfy { place, byte in
            switch place {
            case 8, 13, 18, 23: byte == UInt8(ascii: "-")
            default: byte.isHexDigit
            }
        }
    }
}
