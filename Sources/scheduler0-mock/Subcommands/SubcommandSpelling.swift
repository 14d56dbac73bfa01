import ArgumentParser
import MockCore

extension ParsableCommand {
    /// Rejects an unknown subcommand. ArgumentParser would call it an unexpected argument of the default one.
    static func checkSubcommand(in arguments: ArraySlice<String>, after words: String = "") throws(CommandFailure) {
        let subcommands = configuration.subcommands
        guard !subcommands.isEmpty, let word = arguments.first, !word.hasPrefix("-") else { return }
        if word == "help" { return try checkSubcommand(in: arguments.dropFirst(), after: words) }
        if let known = subcommands.first(where: { $0.configuration.commandName == word }) {
            return try known.checkSubcommand(in: arguments.dropFirst(), after: "\(words)\(word) ")
        }
        // The word may be an argument of a default subcommand, as in `cron '@daily'`.
        guard words.isEmpty || configuration.defaultSubcommand == nil else { return }
        let names = subcommands.compactMap { $0.configuration.commandName }
        let guess = names.first { $0.hasPrefix(word) } ?? Spelling.nearest(to: word, among: names)
        let advice = guess.map { "did you mean '\(words)\($0)'?" } ?? "'scheduler0-mock \(words)--help' lists them"
        throw .cannotStart("unknown subcommand '\(words)\(word)'; \(advice)")
    }
}
