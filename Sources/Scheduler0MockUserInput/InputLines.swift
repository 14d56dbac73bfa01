#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Reads the lines of standard input as they arrive.
package struct InputLines {
    private static let limitMiB = 1

    private var number = 0

    package init() {}

    /// The next line without its ending, or nil at the end of the input. Throws unless the line is text in UTF-8.
    package mutating func next() throws(InputError) -> String? {
        number += 1
        let place = "standard input: line \(number)"
        var line: [UInt8] = []
        while case let byte = getchar(), byte != UInt8(ascii: "\n") {
            if byte == EOF, line.isEmpty { return nil }
            if byte == EOF { break }
            line.append(UInt8(byte))
            if line.count > Self.limitMiB << 20 { throw InputError("\(place) is longer than \(Self.limitMiB) MiB") }
        }
        if line.last == UInt8(ascii: "\r") { line.removeLast() }
        guard let text = line.withUnsafeBytes({ try? String(decoding: TextEncoding.utf8($0), as: UTF8.self) }) else {
            throw InputError("\(place) is not UTF-8 text; save it as UTF-8")
        }
        return text
    }
}
