import ArgumentParser

/// Improves ArgumentParser's guess at an unknown option, which goes by edit distance alone.
enum OptionSpelling {
    /// If the unknown option is the first word of a real one, as `--seed` is of `--seed-file`, this suggests that one.
    static func correcting(_ message: String, subcommand name: String?) -> String {
        guard let match = message.firstMatch(of: /Unknown option '(--[a-z-]+)[^'\n]*'[^\n]*/) else { return message }
        let command = Scheduler0Mock.configuration.subcommands.first { $0.configuration.commandName == name }
        let options = Scheduler0Mock.helpMessage(for: command ?? Serve.self).matches(of: /\n  (--[a-z-]+)/).map(\.1)
        let longer = options.filter { $0.hasPrefix(match.1 + "-") }.map { "'\($0)'" }
        guard !longer.isEmpty else { return message }
        return message.replacing(
            match.0, with: "Unknown option '\(match.1)'. Did you mean \(longer.joined(separator: " or "))?")
    }
}
