#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Text as a search compares it: in lower case, with composed accents, and without JSON's escapes, however often it was
/// quoted. So `müller` finds `M\u00fcller`, and `"order"` finds the `\"order\"` in a job's data.
struct SearchText {
    /// UTF-8 that ends with its only zero byte, as `strstr` takes it. A search reads a whole log, so speed matters.
    private var terminated: [UInt8]

    init(_ text: some StringProtocol) { self.init(Array(text.utf8)) }

    init(_ bytes: [UInt8]) {
        terminated = bytes
        let (hasEscapes, isASCII) = Self.lowercaseASCII(&terminated)
        if hasEscapes || !isASCII {
            let text = String(decoding: Self.unescaped(terminated), as: UTF8.self)
            terminated = Array(text.utf8)
            if !Self.lowercaseASCII(&terminated).isASCII {
                // The standard library has no other name for NFC, and Foundation's would link ICU.
                terminated = String(decoding: terminated, as: UTF8.self).lowercased()._nfcCodeUnits
            }
        }
        terminated.append(0)
    }

    func contains(_ word: SearchText) -> Bool {
        terminated.withUnsafeBytes { text in
            word.terminated.withUnsafeBytes { word in
                guard let text = text.baseAddress, let word = word.baseAddress else { return false }
                return strstr(text.assumingMemoryBound(to: CChar.self), word.assumingMemoryBound(to: CChar.self)) != nil
            }
        }
    }

    /// Lowers ASCII letters and replaces zero bytes with spaces. The result says whether the text needs the slower
    /// steps too.
    private static func lowercaseASCII(_ bytes: inout [UInt8]) -> (hasEscapes: Bool, isASCII: Bool) {
        bytes.withUnsafeMutableBufferPointer { buffer in
            var (hasEscapes, isASCII) = (false, true)
            guard var next = buffer.baseAddress else { return (hasEscapes, isASCII) }
            let end = next + buffer.count
            while next != end {
                let byte = next.pointee
                if byte >= 0x41, byte <= 0x5A { next.pointee = byte | 0x20 }
                if byte == 0 { next.pointee = 0x20 }
                if byte == backslash { hasEscapes = true }
                if byte >= 0x80 { isASCII = false }
                next += 1
            }
            return (hasEscapes, isASCII)
        }
    }

    private static let backslash = UInt8(ascii: "\\")

    /// Drops every backslash, and reads each `\uXXXX`.
    private static func unescaped(_ bytes: [UInt8]) -> [UInt8] {
        let pieces = bytes.split(separator: backslash, omittingEmptySubsequences: false)
        var result = Array(pieces[0])
        // Code units are collected first, because a surrogate pair takes two escapes.
        var units: [UInt16] = []
        func flush() {
            result += String(decoding: units, as: UTF16.self).utf8
            units.removeAll()
        }
        for var piece in pieces.dropFirst() {
            if piece.first == UInt8(ascii: "u"), piece.count >= 5,
                let unit = UInt16(String(decoding: piece.dropFirst().prefix(4), as: UTF8.self), radix: 16)
            {
                units.append(unit)
                piece = piece.dropFirst(5)
            }
            guard !piece.isEmpty else { continue }
            flush()
            result += piece
        }
        flush()
        return result
    }
}
