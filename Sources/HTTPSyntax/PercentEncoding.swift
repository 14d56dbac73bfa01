extension StringProtocol {
    /// Percent-encodes every byte except the unreserved characters of RFC 3986.
    ///
    /// - Parameter uppercase: The case of the hexadecimal digits.
    package func percentEncoded(uppercase: Bool = true) -> String {
        var result = ""
        for byte in utf8 {
            result += byte.isUnreserved ? String(Unicode.Scalar(byte)) : byte.percentEscape(uppercase: uppercase)
        }
        return result
    }
}

extension UInt8 {
    func percentEscape(uppercase: Bool = true) -> String {
        (self < 16 ? "%0" : "%") + String(self, radix: 16, uppercase: uppercase)
    }

    fileprivate var isUnreserved: Bool {
        switch Unicode.Scalar(self) {
        case "A"..."Z", "a"..."z", "0"..."9", "-", ".", "_", "~": true
        default: false
        }
    }
}
