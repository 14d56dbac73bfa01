import HTTPSyntax

/// Bytes written as `%41`, as URLs and forms do.
public enum PercentEncoding {
    /// `text` with `%41` as `A`. An escape that is none (`%zz`) stays as it is, so that whoever reads the value refuses it;
    /// bytes that are no UTF-8 read as U+FFFD.
    ///
    /// - Parameter isForm: `+` is a space, as in a query and in the body of a form.
    public static func decoded(_ text: some StringProtocol, isForm: Bool = false) -> String {
        text.percentDecoded(isForm: isForm)
    }

    /// A text as one segment of a path.
    public static func segment(_ text: String) -> String {
        text.utf8.reduce(into: "") { result, byte in
            let isPlain =
                byte | 0x20 &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") < 10 || "-_.~".utf8.contains(byte)
            result += isPlain ? String(UnicodeScalar(byte)) : "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16)
        }
    }
}
