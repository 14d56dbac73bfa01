/// Four digits straight after a word of the task, which the grammar has read as a time. They are one in "standup 0900
/// tomorrow", but not in "pay invoice 0042 tomorrow".
struct BareDigits {
    private let reader: Reader
    /// The fragments that begin with such digits, and the rest of the schedule.
    private let doubtful: [Fragment], others: [Fragment]

    init(_ prompt: ReadPrompt) {
        let reader = prompt.reader
        let schedule = prompt.fragments.filter { !$0.isWeak }
        func isDoubtful(_ fragment: Fragment) -> Bool {
            let index = fragment.range.lowerBound
            return fragment.kind.isClock && reader.isHourOfDay(index) && !reader.isSpelled(index)
                && reader.isWord(index - 1) && WordRole.of(index - 1, in: reader) == .task
                && !reader.isWord(index + 1, "hours hour hrs h am pm o'clock sharp")
                && !schedule.contains { $0.range.contains(index - 1) || $0.kind.isZone && $0.range.contains(index + 1) }
        }
        self.reader = reader
        doubtful = schedule.filter(isDoubtful)
        others = schedule.filter { !isDoubtful($0) }
    }

    /// The notes for a schedule that runs at these times.
    func notes(for times: [WrittenClock]) -> [String] {
        doubtful.map(\.range.lowerBound).compactMap { index in
            guard times.contains(where: { $0.minute == reader.number(index).map { $0 % 100 } }) else { return nil }
            let digits = reader.tokens[index].text
            return "\(digits) is assumed to be a time; write '#\(digits)' for a number"
        }
    }

    /// The positions of the digits, if the schedule has another time that can replace them. A time that is set apart
    /// from the schedule cannot, as in "alarm 0630 tomorrow for the flight at 9am".
    var replaceable: [Int] {
        guard let first = doubtful.first?.range.lowerBound, let time = others.last(where: \.kind.isTime),
            doubtful.allSatisfy({ !$0.range.contains(where: reader.isClockToken) })
        else { return [] }
        let phrase = others.map(\.range).filter { $0.lowerBound > first && $0.upperBound <= time.range.upperBound }
        let isOnePhrase = zip(phrase, phrase.dropFirst()).allSatisfy { one, next in
            stride(from: one.upperBound, to: next.lowerBound, by: 1).allSatisfy {
                reader.isMark($0, ",-") || reader.isWord($0, "at by")
            }
        }
        let days = phrase.map(\.lowerBound).reduce(time.range.lowerBound, min)..<time.range.lowerBound
        let addsTime =
            namesSeveralDays(days) || listsDates(days)
            || reader.after(time.range.upperBound, "too|also|as well") != nil
        // A round number can be the first of two times: "backup 0200 weekdays and Saturday at 6am".
        if addsTime, reader.number(first)?.isMultiple(of: 5) == true { return [] }
        return isOnePhrase ? doubtful.flatMap(\.range).filter(reader.isHourOfDay) : []
    }

    /// "March 1, March 2", "the 1st, the 15th"; not "March 3, 2027".
    private func listsDates(_ range: Range<Int>) -> Bool {
        func isOfDate(_ index: Int) -> Bool {
            switch reader.kind(index) {
            case .ordinal, .date, .slashed, .number(1...31): true
            default: false
            }
        }
        return range.split { reader.isMark($0, ",") }.count { $0.contains(where: isOfDate) } > 1
    }

    private func namesSeveralDays(_ range: Range<Int>) -> Bool {
        let names = range.count {
            reader.weekday($0) != nil || reader.dayGroup($0) != nil
                || reader.isWord($0, "today tomorrow day daily night nightly")
                || reader.partOfDay($0) != nil && reader.isMark($0 - 1)
        }
        return names > 1 || reader.mentions("and then plus also except but starting from", in: range)
    }
}
