extension StringProtocol {
    /// The string with `%41` as `A`. An invalid escape (`%zz`) stays as it is; bytes that are not UTF-8 read as U+FFFD.
    ///
    /// - Parameter isForm: `+` is a space, as in a query and in the body of a form.
    package func percentDecoded(isForm: Bool = false) -> String {
        let plus = UInt8(ascii: "+")
        let escape = UInt8(ascii: "%")
        guard utf8.contains(where: { $0 == escape || isForm && $0 == plus }) else { return String(self) }
        let bytes = Array(utf8)
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        var index = 0
        while index < bytes.count {
            if bytes[index] == escape, index + 2 < bytes.count, let high = hexDigit(bytes[index + 1]),
                let low = hexDigit(bytes[index + 2])
            {
                result.append(high << 4 | low)
                index += 3
            } else {
                result.append(isForm && bytes[index] == plus ? UInt8(ascii: " ") : bytes[index])
                index += 1
            }
        }
        return String(decoding: result, as: UTF8.self)
    }

    private func hexDigit(_ byte: UInt8) -> UInt8? {
        switch byte {
        case 0x30...0x39: byte - 0x30
        case 0x41...0x46: byte - 0x41 + 10
        case 0x61...0x66: byte - 0x61 + 10
        default: nil
        }
    }
}
