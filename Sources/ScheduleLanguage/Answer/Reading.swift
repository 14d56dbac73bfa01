internal import CivilTime

/// Words of a prompt, and what the grammar takes them for.
public struct Reading: Hashable, Sendable {
    /// The range of the prompt's UTF-8 bytes.
    public let source: Range<Int>
    /// A short description for display: `Monday to Friday`, `09:00`.
    public let means: String
}

/// Returns the prompt's time phrases with their meanings, in prompt order.
public func readings(of prompt: String) -> [Reading] { readings(in: ReadPrompt(prompt)) }

/// Returns the same, as `schedule` reads them for this request.
package func readings(for request: ScheduleRequest) -> [Reading] {
    let numbers = schedule(request, ReadPrompt(request)).prompt.numbers
    return readings(in: ReadPrompt(request.prompt, ownZones: request.ownZones, numbers: numbers))
}

private func readings(in read: ReadPrompt) -> [Reading] {
    let fragments = (try? Attributes(reader: read.reader, fragments: read.fragments).settled()) ?? read.fragments
    return fragments.compactMap { fragment in
        guard let source = read.reader.source(of: fragment.range), let means = fragment.kind.means else { return nil }
        return Reading(source: source, means: means)
    }.sorted { $0.source.lowerBound < $1.source.lowerBound }
}

extension Reader {
    /// The bytes of the prompt from the first to the last of those tokens.
    func source(of range: Range<Int>) -> Range<Int>? {
        guard let first = tokens[range].first, let last = tokens[range].last else { return nil }
        return first.source.lowerBound..<last.source.upperBound
    }
}

extension Wording {
    /// Which words were read as what, for the metadata.
    var explanation: [JobConfiguration.Entry] {
        let read = fragments.enumerated().compactMap { index, fragment in
            text(fragment.range).map { words in
                JobConfiguration.Entry(key: "read\(index + 1)", value: "\(words) = \(fragment.kind.explained)")
            }
        }
        let repaired = reader.tokens.compactMap { token in
            token.repairedFrom.map { JobConfiguration.Entry(key: "spelling_\($0)", value: token.text) }
        }
        return read + repaired
    }
}

extension Fragment.Kind {
    /// A short description, or nil for a filler or an error.
    fileprivate var means: String? {
        switch self {
        case .filler, .refusal: nil
        case .step(let amount): "every \(amount.count == 1 ? amount.unit.word : amount.words)"
        case .days(let names): names.days == [1, 2, 3, 4, 5] ? "Monday to Friday" : Self.list(names.days)
        case .times(let clocks): clocks.map { CronSentence.clock($0.hour, $0.minute) }.joined(separator: ", ")
        default: explained
        }
    }

    /// The description that `explain` puts in a job's metadata.
    fileprivate var explained: String {
        switch self {
        case .step(let amount): "interval of \(amount.words)"
        case .days(let names):
            "days of the week \(Self.list(names.days))\(names.repetition == .single ? ", once" : ", every week")"
        case .monthDays: "days of the month"
        case .months(let names): "months \(names.months.sorted().map(String.init).joined(separator: ", "))"
        case .dates: "dates of the year"
        case .moments: "a certain day"
        case .elapsed(let seconds, let day):
            "\(seconds) seconds from \(day == nil ? "now" : "this time on a certain day")"
        case .stamp: "a date and time"
        case .times(let clocks):
            "times of day \(clocks.map { "\($0.hour):\($0.minute < 10 ? "0" : "")\($0.minute)" }.joined(separator: ", "))"
        case .dayPart(let part): "part of the day: \(part)"
        case .minutes(let minutes): "minutes of the hour \(minutes.map(String.init).joined(separator: ", "))"
        case .window: "stretch of the day"
        case .start: "start"
        case .end: "end"
        case .period(let unit, let ahead): "\(ahead == 0 ? "this" : ahead == 1 ? "next" : "a later") \(unit.word)"
        case .lasting(let amount): "lasting \(amount.words)"
        case .runs(let count): "\(count) runs"
        case .perUnit(let count, let unit): "\(count) times a \(unit.word)"
        case .zone(let identifier): "time zone \(identifier)"
        case .except: "exception"
        case .refusal(let refusal): refusal.reason
        case .filler: "no restriction"
        }
    }

    private static func list(_ days: Set<Int>) -> String {
        days.sorted().map { EnglishNames.weekdayNames[$0] }.joined(separator: ", ")
    }
}
