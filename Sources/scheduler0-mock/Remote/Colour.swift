#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Colours text when standard output is a terminal, unless `NO_COLOR` is set.
enum Colour: Int {
    case bold = 1
    case red = 31
    case green = 32
    case yellow = 33

    static let isOn =
        isatty(STDOUT_FILENO) == 1 && Environment.ofProcess.variables["NO_COLOR", default: ""].isEmpty
        && Environment.ofProcess.variables["TERM"] != "dumb"

    init(failed: Bool) { self = failed ? .red : .green }

    func callAsFunction(_ text: String) -> String { Self.isOn ? "\u{1b}[\(rawValue)m\(text)\u{1b}[0m" : text }
}
