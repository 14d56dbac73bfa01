extension CommandLine {
    /// This program's command line up to `--`, without the given options and their values.
    static func ownArguments(without options: [String]) -> [String] {
        let given = Array(arguments.prefix { $0 != "--" })
        return zip([""] + given, given).filter { previous, word in
            !options.contains(previous) && !options.contains(String(word.prefix { $0 != "=" }))
        }.map { $0.1 }
    }
}
