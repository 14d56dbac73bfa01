import CScheduler0Library
import CivilTime
import ContractReport

/// The terminal behind standard output.
struct Terminal {
    /// A table with more rows is shortened, because it would scroll off a small screen.
    static let maximumRows = 15

    let width: Int

    /// Nil when the output goes to a pipe or a file.
    static var current: Terminal? {
        let width = Int(terminal_width(Standard.output.number))
        return width < 0 ? nil : Terminal(width: width == 0 ? 80 : width)
    }

    /// Breaks a line between words, or inside a word that is too long by itself. A suggested command stays whole,
    /// because a shell would run its first line without the options that name the server.
    static func wrapped(_ text: String, to width: Int) -> [String] {
        guard text.columns > width else { return [text] }
        var lines: [String] = []
        var line = ""
        for word in words(of: text) {
            let fits = line.columns + 1 + word.columns <= width
            if !line.isEmpty, fits { line += " " }
            if !line.isEmpty, !fits { (lines, line) = (lines + [line], "") }
            var used = line.columns
            for character in word {
                if !word.hasPrefix(commandStart), used > 0, used + character.columns > width {
                    (lines, line, used) = (lines + [line], "", 0)
                }
                line.append(character)
                used += character.columns
            }
        }
        return lines + [line]
    }

    private static let commandStart = "'scheduler0-mock"

    /// A quoted command counts as one word. It may have quoted words inside.
    private static func words(of text: String) -> [String] {
        var words: [String] = []
        var isInCommand = false
        for word in text.split(separator: " ", omittingEmptySubsequences: false) where isInCommand || !word.isEmpty {
            if isInCommand { words[words.count - 1] += " \(word)" } else { words.append(String(word)) }
            guard let last = words.last, last.hasPrefix(commandStart) else { continue }
            let endsInQuote = last.suffix(2).contains("'") && last.last?.isLetter == false
            isInCommand = !endsInQuote || !last.count { $0 == "'" }.isMultiple(of: 2)
        }
        return words
    }

    /// Wraps a line to the terminal's width. Piped output stays as it is.
    static func fitted(_ line: String) -> [String] { current.map { wrapped(line, to: $0.width) } ?? [line] }

    /// Wraps lines of the form `  label  text` under the start of their text. Piped output stays as it is.
    static func hanging(_ list: String) -> String {
        guard let width = current?.width else { return list }
        return list.split(separator: "\n").map { line in
            let label = line.prefixMatch(of: /\s+\S.*?\s{2,}/)?.output ?? ""
            let lines = wrapped(String(line.dropFirst(label.count)), to: max(20, width - label.count))
            return String(label) + lines.joined(separator: "\n" + String(repeating: " ", count: label.count)) + "\n"
        }.joined()
    }

    /// Ends a line that is too long with an ellipsis.
    static func cut(_ text: String, to width: Int) -> String {
        guard text.columns > width else { return text }
        var used = 1
        let start = text.prefix { character in
            used += character.columns
            return used <= width
        }
        return start + "…"
    }

    /// Formats a relative time, such as `in 2h 30m`, `just now` or `3d 4h ago`.
    static func distance(to instant: Instant, from now: Instant) -> String {
        let seconds = abs((instant - now).milliseconds) / 1000
        guard seconds > 0 else { return instant > now ? "now" : "just now" }
        return instant > now ? "in \(duration(seconds: seconds))" : "\(duration(seconds: seconds)) ago"
    }

    /// Formats a duration in its two largest units, rounded down, such as `2h 30m`.
    static func duration(seconds: Int64) -> String {
        let units = [
            (seconds / 86_400, "d"), (seconds / 3600 % 24, "h"), (seconds / 60 % 60, "m"), (seconds % 60, "s"),
        ]
        let parts = units.drop { $0.0 == 0 }.prefix(2).filter { $0.0 > 0 }.map { "\($0.0)\($0.1)" }
        return parts.isEmpty ? "0s" : parts.joined(separator: " ")
    }

    /// Formats a date as in `Thu 1 Jan 2026 09:00:00 UTC`.
    static func date(_ instant: Instant, in zone: Zone) -> String {
        let date = zone.civil(at: instant).date
        let local = instant + .seconds(Int64(zone.offsetSeconds(at: instant)))
        let weekday = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"][(date.daysSinceEpoch % 7 + 7) % 7]
        let month = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"][date.month - 1]
        return "\(weekday) \(date.day) \(month) \(date.year) \(time(local)) \(zone.identifier)"
    }

    /// Formats the time of day in UTC, as in `09:00:00`.
    static func time(_ instant: Instant) -> String { String(instant.rfc3339().dropFirst(11).prefix(8)) }
}
